"""Which environment a command means: by its options, else by the variables, else by the folder's link."""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, folder_links, output
from anywhere.cli.lib.client import Client

_HELP = "PROJECT/ENVIRONMENT. PROJECT alone is its main one; in a linked folder, ENVIRONMENT is enough."
EnvironmentName = Annotated[str, typer.Argument(help=_HELP)]
EnvironmentOrLinked = Annotated[str, typer.Argument(help=f"{_HELP} By default the linked one.")]
ProjectOrLinked = Annotated[str, typer.Argument(help="The project; by default the linked one.")]


@dataclass(frozen=True)
class ChosenEnvironment:
    """A project, and one of its environments or "" for the main one. `origin` is "" if options have named them."""

    project: str
    environment: str
    origin: str = ""


def reference(environment: dict[str, Any]) -> str:
    """Return PROJECT/ENVIRONMENT."""
    return f"{environment['project']['name']}/{environment['name']}"


def _read(project: str, environment: str) -> tuple[str, str]:
    """Return the two names; either text may be PROJECT/ENVIRONMENT."""
    first, _, second = project.partition("/")
    owner, _, name = environment.rpartition("/")
    return owner or first, name or second


def _linked(client: Client, *, is_optional: bool) -> ChosenEnvironment | None:
    """Return the folder's link. One of another organization is refused, unless the command says where it acts."""
    link = folder_links.nearest()
    if link is None:
        return None
    if (link.server, f"organizations/{link.organization}/") == (client.config.server.rstrip("/"), client.org):
        return ChosenEnvironment(link.project, link.environment, f"linked to {link.folder}")
    if is_optional or output.options.org or output.options.server:
        return None
    raise errors.linked_elsewhere(link.folder, link.project, link.organization, link.server)


def choice(client: Client, *, has_place: bool = False) -> ChosenEnvironment | None:
    """Return what is named or linked; None for nothing. A weaker source completes a stronger one of its project."""
    project, environment = _read(output.options.project, output.options.environment)
    is_named = bool(project or environment)
    variables = _read(os.environ.get("ANYWHERE_PROJECT", ""), os.environ.get("ANYWHERE_ENVIRONMENT", ""))
    if not project or variables[0] in ("", project):
        project, environment = project or variables[0], environment or variables[1]
    origin = "from ANYWHERE_PROJECT or ANYWHERE_ENVIRONMENT" if project or environment else ""
    link = None if project and environment else _linked(client, is_optional=has_place or bool(project))
    if link and project in ("", link.project):
        project, environment, origin = link.project, environment or link.environment, origin or link.origin
    if environment and not project:
        raise errors.project_needed(environment)
    return ChosenEnvironment(project, environment, "" if is_named else origin) if project else None


def project(client: Client, name: str = "") -> Any:
    """Return the project of this name, by default the chosen one."""
    if not name:
        if not (chosen := choice(client)):
            raise errors.project_needed()
        name = chosen.project
    found = client.get(f"{client.org}projects/", name=name)["results"]
    return found[0] if found else client.named("project", f"{client.org}projects/", name)


def resolve(client: Client, chosen: ChosenEnvironment) -> Any:
    """Return the environment of a choice."""
    try:
        known = project(client, chosen.project)["environments"]
        for one in known:
            if chosen.environment in ("", one["name"]):
                return one
        names = ", ".join(one["name"] for one in known) or "none"
        raise errors.not_found(
            "environment", f"{chosen.project}/{chosen.environment or 'production'}", f"There are: {names}."
        )
    except errors.CliError as error:
        if error.exit_code == errors.NOT_FOUND:
            raise errors.choice_not_found(error, chosen.origin) from None
        raise


def named(client: Client, text: str) -> Any:
    """Return the environment that an argument names; without one, the chosen environment."""
    if "/" in text:
        return resolve(client, ChosenEnvironment(*_read(text, "")))
    chosen = choice(client, has_place=bool(text))
    if not text:
        if not chosen:
            raise errors.project_needed()
        return resolve(client, chosen)
    owners = client.get(f"{client.org}projects/", name=chosen.project)["results"] if chosen else []
    siblings = (one for owner in owners for one in owner["environments"] if one["name"] == text)
    return next(siblings, None) or resolve(client, ChosenEnvironment(text, ""))


def announce(environment: dict[str, Any], origin: str = "") -> None:
    """Say once, on standard error, which environment the command acts on."""
    if output.options.acts_on != (name := reference(environment)):
        output.options.acts_on = name
        output.err.print(f"In {name}{f' ({origin})' if origin else ''}", style="dim", soft_wrap=True)
