"""Commands to ask the provider of a service's package for support."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.management import Message, print_messages
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local

app = typer.Typer(no_args_is_help=True)


@app.command("ask")
def ask(
    name: ServiceName,
    message: Message,
    hours: Annotated[int, typer.Option(help="How long the provider may see the service.")] = 24,
    logs: Annotated[bool, typer.Option("--logs", help="Show its logs too, with secrets masked.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Let the provider see the status and events of a service for a limited time."""
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/support/"
    made = client.post(address, {"text": message, "hours": hours, "shows_logs": logs})
    output.result(made, f"{made['provider_name']} can see {name} until {local(made['expires_at'])}.")


@app.command("show")
def show(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Show the latest request of a service, with its messages."""
    found = _latest(connected(), name, cluster, namespace)
    state = f"open until {local(found['expires_at'])}" if found["is_open"] else "ended"
    output.result(found, f"Request to {found['provider_name']}, {state}.")
    if not output.options.json:
        print_messages(found["messages"])


@app.command("write")
def write(name: ServiceName, message: Message, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Add a message to the open request of a service."""
    client = connected()
    sent = client.post(f"support/{_latest(client, name, cluster, namespace)['id']}/messages/", {"text": message})
    output.result(sent, "Sent.")


@app.command("end")
def end(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """End the request of a service: the provider sees nothing from now on."""
    client = connected()
    found = _latest(client, name, cluster, namespace)
    client.call("DELETE", f"support/{found['id']}/")
    output.result(None, f"{found['provider_name']} cannot see {name} any more.")


def _latest(client: Client, name: str, cluster: str, namespace: str) -> Any:
    found = client.get(f"services/{client.service(name, cluster, namespace)['id']}/support/", limit=1)["results"]
    if not found:
        raise errors.no_support_request(name)
    return found[0]
