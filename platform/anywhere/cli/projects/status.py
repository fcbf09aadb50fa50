"""`anywhere status`: how a project is doing."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Annotated, Any

import typer

from anywhere.cli.lib import environments, errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.environment_options import Environment, Project
from anywhere.cli.lib.environments import reference
from anywhere.cli.lib.session import connected
from anywhere.cli.portal import status as portal
from anywhere.cli.projects import views


def status(
    name: Annotated[str, typer.Argument(help="PROJECT or PROJECT/ENVIRONMENT; by default the linked one.")] = "",
    project: Project = "",
    environment: Environment = "",
) -> int:
    """Show the services and previews of the named or linked project; exits with 1 when one is failed or degraded.

    Without a project it lists all projects. Administrators of the portal then get `anywhere admin status` instead.
    """
    client = connected()
    output.options.project, output.options.environment = project or (environment and name), environment
    if name and not environment:
        return _of_environment(client, environments.named(client, name))
    if chosen := environments.choice(client):
        return _of_environment(client, environments.resolve(client, chosen))
    try:
        return portal.status()
    except errors.CliError as refused:
        if refused.problem.get("status") != 403:
            raise
    projects = client.pages(f"{client.org}projects/")
    views.print_projects(projects)
    return _exit_code(main for one in projects for main in one["environments"][:1])


def _exit_code(shown: Iterable[dict[str, Any]]) -> int:
    return errors.FAILED if any(one["verdict"] in views.UNWELL for one in shown) else errors.DONE


def _of_environment(client: Client, environment: dict[str, Any]) -> int:
    address = f"environments/{environment['id']}/"
    found, previews = client.get(address), client.get(f"{address}previews/")
    if output.options.json:
        output.document({**found, "previews": previews["results"]})
        return _exit_code([found])
    views.print_environment(found)
    if previews["enabled"] or previews["results"]:
        output.out.print()
        views.print_previews(reference(found), previews)
    siblings = client.get(f"projects/{found['project']['id']}/")["environments"]
    if others := [one for one in siblings if one["id"] != found["id"] and not one["expires_at"]]:
        output.out.print(f"\nOther environments: {views.names(others)}", soft_wrap=True)
    return _exit_code([found])
