"""Shell completion of names: the organization's services, stacks, clusters and packages."""

from __future__ import annotations

from collections.abc import Callable
from typing import Annotated

import typer

from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import CliError
from anywhere.cli.lib.session import connected

QUICK = 3.0  # seconds: nobody waits longer after pressing Tab


def _names(path: Callable[[Client], str]) -> Callable[[str], list[str]]:
    """Return a completer for the names at an API path; it offers none when the request fails."""

    def complete(incomplete: str) -> list[str]:
        try:
            client = connected()
            client.http.timeout = QUICK
            rows = client.get(path(client), limit=200)["results"]
        except CliError:
            return []
        return sorted({row["name"] for row in rows if row["name"].startswith(incomplete)})

    return complete


services = _names(lambda client: f"{client.org}services/")
stacks = _names(lambda client: f"{client.org}stacks/")
clusters = _names(lambda client: f"{client.org}clusters/")
packages = _names(lambda client: "catalog/packages/")

ServiceName = Annotated[str, typer.Argument(help="The service, by name or ID.", autocompletion=services)]
StackName = Annotated[str, typer.Argument(help="The stack, by name or ID.", autocompletion=stacks)]
ClusterName = Annotated[str, typer.Argument(help="The cluster, by name or ID.", autocompletion=clusters)]
PackageName = Annotated[
    str, typer.Argument(help="The package or stack: its name, or provider/name.", autocompletion=packages)
]
ClusterOfService = Annotated[str, typer.Option(help="The cluster of the service.", autocompletion=clusters)]
Namespace = Annotated[str, typer.Option("--namespace", help="The namespace, when a cluster has several of this name.")]
