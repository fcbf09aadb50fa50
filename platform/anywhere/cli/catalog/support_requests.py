"""Commands with which a provider reads and answers support requests."""

from __future__ import annotations

from textwrap import shorten
from typing import Annotated
from uuid import UUID

import typer

from anywhere.cli.catalog import customer_services
from anywhere.cli.catalog.customer_services import OwnProvider, Previous, provider_address
from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.management import Json, Message, print_messages
from anywhere.cli.lib.session import connected
from anywhere.cli.observing.logs import print_log_page

app = typer.Typer(no_args_is_help=True)
RequestId = Annotated[UUID, typer.Argument(help="The request's id, as listed.")]


@app.command("list")
def list_requests(provider: OwnProvider = "") -> None:
    """List the support requests to your provider, newest first."""
    client = connected()
    requests = client.pages(f"{provider_address(client, provider)}support/")
    output.listing(
        requests, ("ID", "CUSTOMER", "PACKAGE", "STATE", "AGE", "LAST MESSAGE"), _row, "There are no support requests."
    )


def _row(request: Json) -> tuple[str, ...]:
    last = request["messages"][-1]
    return (
        request["id"],
        request["organization"],
        f"{request['package']} {request['version']}",
        "ended" if not request["is_open"] else "answered" if last["is_from_provider"] else "waiting",
        output.age(request["created_at"]),
        shorten(last["text"], 60, placeholder="…"),
    )


@app.command("show")
def show(request: RequestId, provider: OwnProvider = "") -> None:
    """Show the messages of a request."""
    client = connected()
    messages = client.pages(f"{_address(client, provider, request)}messages/")
    if output.options.json:
        output.document(messages)
    else:
        print_messages(messages[::-1])


@app.command("status")
def status(request: RequestId, provider: OwnProvider = "") -> None:
    """Show the health, pods and events of a request's service. The customer sees this access."""
    client = connected()
    service = client.get(_address(client, provider, request))
    if output.options.json:
        output.document(service)
        return
    customer_services.print_health(service["name"], service)
    customer_services.print_pods_and_events(service)


@app.command("logs")
def logs(request: RequestId, previous: Previous = False, provider: OwnProvider = "") -> None:
    """Print the service's last 1000 log lines, if the request allows it. The customer sees this access."""
    client = connected()
    print_log_page(client, f"{_address(client, provider, request)}logs/", previous=previous)


@app.command("write")
def write(request: RequestId, message: Message, provider: OwnProvider = "") -> None:
    """Answer an open request."""
    client = connected()
    output.result(client.post(f"{_address(client, provider, request)}messages/", {"text": message}), "Sent.")


def _address(client: Client, provider: str, request: UUID) -> str:
    return f"{provider_address(client, provider)}support/{request}/"
