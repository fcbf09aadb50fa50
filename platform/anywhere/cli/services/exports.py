"""`anywhere services export`: the running release as a file for another tool."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import Namespace, ServiceName, clusters
from anywhere.cli.lib.session import connected


class Tool(StrEnum):
    """The tool to export for."""

    HELM = "helm"
    ARGOCD = "argocd"
    FLUX = "flux"
    TERRAFORM = "terraform"
    ANYWHERE = "anywhere"


def export(
    name: ServiceName,
    to: Annotated[Tool, typer.Option("--to", help="The tool that reads the file.")],
    cluster: Annotated[
        str,
        typer.Option(
            "--cluster", help="The cluster, when several have a service of this name.", autocompletion=clusters
        ),
    ] = "",
    namespace: Namespace = "",
) -> None:
    """Print a service as a file for anywhere apply, or for another tool to manage the release. Secrets are left out.

    Only the file goes to standard output; related commands and notes go to standard error.
    """
    client = connected()
    service = client.service(name, cluster, namespace)
    found = client.get(f"services/{service['id']}/export/", to=to.value)
    if output.options.json:
        output.document(found)
        return
    output.file(found["text"])
    for command in found["commands"]:
        output.err.print(Text(f"# {command['title']}", "dim"), Text(f"\n{command['text']}"), soft_wrap=True, sep="")
    for note in found["notes"]:
        output.err.print(Text(f"# {note}", "dim"), soft_wrap=True)
