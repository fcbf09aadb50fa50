"""The commands that link a folder to an environment."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path
from typing import Annotated

import typer

from anywhere.cli.lib import environments, errors, folder_links, output
from anywhere.cli.lib.environments import reference
from anywhere.cli.lib.session import connected
from anywhere.cli.projects import views


def link(
    name: Annotated[
        str, typer.Argument(help="PROJECT or PROJECT/ENVIRONMENT; without it the link is shown, or the only project.")
    ] = "",
) -> None:
    """Link this folder and those below it to an environment, so that commands there act on it."""
    if not name and (known := folder_links.nearest()):
        output.result(asdict(known), f"{known.folder} is linked to {known.project}/{known.environment}.")
        return
    client = connected()
    if not name:
        names = [one["name"] for one in client.pages(f"{client.org}projects/")]
        if len(names) != 1:
            raise errors.link_needs_project(names)
        name = names[0]
    found = environments.named(client, name)
    config = client.config
    new = folder_links.FolderLink(
        str(Path.cwd()), config.server.rstrip("/"), config.organization, found["project"]["name"], found["name"]
    )
    folder_links.add(new)
    output.result(asdict(new), f"{new.folder} is linked to {reference(found)}: {views.place(found)}.")


def unlink() -> None:
    """Remove the link that applies in this folder."""
    known = folder_links.nearest()
    if known is None:
        output.result(None, "This folder is not linked.")
        return
    folder_links.remove(known)
    above = folder_links.nearest()
    now = f" The link of {above.folder} to {above.project}/{above.environment} applies now." if above else ""
    output.result(asdict(known), f"{known.folder} is no longer linked to {known.project}/{known.environment}.{now}")
