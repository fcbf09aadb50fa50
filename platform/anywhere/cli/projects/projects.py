"""Commands for projects."""

from __future__ import annotations

import shlex
from typing import Annotated

import typer

from anywhere.cli.lib import completion, environments, errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.environments import ProjectOrLinked, reference
from anywhere.cli.lib.session import connected
from anywhere.cli.projects import views

app = typer.Typer(no_args_is_help=True)


@app.command("list")
def list_projects() -> None:
    """List the projects, and suggest one for services that are bound to each other and have none."""
    client = connected()
    views.print_projects(client.pages(f"{client.org}projects/"))
    if not output.options.json:
        _print_offers(client)


def _print_offers(client: Client) -> None:
    try:
        offers = client.get(f"{client.org}projects/suggestions/")["results"]
    except errors.CliError as error:
        if error.exit_code == errors.FAILED:
            raise
        return  # a member who is limited to one environment is offered nothing
    for one in offers:
        place = ("--cluster", one["cluster"]["name"], "--namespace", one["namespace"])
        output.out.print(f"\nThese services belong together: {', '.join(one['services'])}. Make them a project:")
        output.out.print("  " + shlex.join(("anywhere", "projects", "create", one["name"], *place)), soft_wrap=True)


@app.command("sample")
def sample(
    remove: Annotated[
        bool, typer.Option("--remove", help="Remove it, with its cluster and all that is on it.")
    ] = False,
    wait: Annotated[bool, output.wait_option("Wait until it is done.")] = True,
    timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 900,
) -> int:
    """Create the sample project on a practice cluster: a simulated app, database, streaming pipeline and model."""
    client = connected()
    address = f"{client.org}sample/"
    if remove:
        return output.follow(client, client.call("DELETE", address), wait, timeout, "The sample project is removed.")
    code = output.follow(client, client.post(address), wait, timeout, "The sample project is ready.")
    if wait and not code and not output.options.json:
        output.out.print(f"See it: anywhere status --project {client.get(address)['project']}")
    return code


@app.command("show")
def show(name: ProjectOrLinked = "") -> None:
    """Show a project with its environments."""
    project = environments.project(connected(), name)
    if output.options.json:
        output.document(project)
        return
    output.out.print(f"{project['name']}  {(project['app'] or {}).get('url', '')}".strip(), style="bold")
    views.print_environments(project["environments"])


@app.command("create")
def create(
    name: str,
    cluster: Annotated[
        str, typer.Option(help="The cluster; needed when there are several.", autocompletion=completion.clusters)
    ] = "",
    namespace: Annotated[str, typer.Option(help="The namespace; by default one named like the project.")] = "",
    environment: Annotated[str, typer.Option(help="The name of its first environment.")] = "production",
) -> None:
    """Create a project with its first environment. The services that the namespace has already belong to it."""
    client = connected()
    body = {"name": name, "cluster": cluster or client.only_cluster()["id"], "namespace": namespace}
    project = client.post(f"{client.org}projects/", body | {"environment": environment})
    first = project["environments"][0]
    created = (
        f"Created {reference(first)}: {views.place(first)}, with {output.count(first['service_count'], 'service')}."
    )
    output.result(project, f"{created}\nUse it in this folder: anywhere link {name}")


@app.command("delete")
def delete(name: str) -> None:
    """Delete a project and its environments. Their services keep running."""
    client = connected()
    project = environments.project(client, name)
    client.call("DELETE", f"projects/{project['id']}/")
    output.result(project, f"Deleted the project {project['name']}. Its services keep running.")
