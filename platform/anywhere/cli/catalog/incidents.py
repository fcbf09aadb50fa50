"""Commands for the incidents of the services that a provider manages."""

from __future__ import annotations

from typing import Annotated
from uuid import UUID

import typer
from rich.text import Text

from anywhere.cli.catalog.customer_services import OwnProvider, print_services, provider_address
from anywhere.cli.lib import output
from anywhere.cli.lib.management import Json, print_messages
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local

app = typer.Typer(no_args_is_help=True)
IncidentId = Annotated[UUID, typer.Argument(help="The incident's id, as listed.")]
Message = Annotated[str, typer.Argument(help="The message, which every affected customer sees.")]


@app.command("list")
def list_incidents(
    with_past: Annotated[bool, typer.Option("--all", help="Include those that have ended.")] = False,
    provider: OwnProvider = "",
) -> None:
    """List the incidents that need attention, newest first."""
    client = connected()
    output.listing(
        client.pages(f"{provider_address(client, provider)}incidents/", open="" if with_past else "true"),
        ("ID", "STATE", "SEVERITY", "STARTED", "FAILING", "CUSTOMERS", "INCIDENT"),
        lambda incident: (
            incident["id"],
            incident["state"],
            incident["severity"],
            local(incident["started_at"]),
            f"{incident['failing_services']} of {incident['services']}",
            incident["customers"],
            _title(incident),
        ),
        "There are no incidents." if with_past else "There are no open incidents.",
    )


@app.command("show")
def show(incident: IncidentId, provider: OwnProvider = "") -> None:
    """Show an incident with its services and updates."""
    client = connected()
    address = f"{provider_address(client, provider)}incidents/"
    details = client.get(f"{address}{incident}/")
    services = client.pages(f"{address}{incident}/services/")
    if output.options.json:
        output.document({"incident": details, "services": services})
        return
    heading = f"{_title(details)} ({details['state']}, started {local(details['started_at'])})"
    output.out.print(Text(heading, "bold"), soft_wrap=True)
    print_services(services, "You no longer manage any of its services.")
    print_messages(details["updates"][::-1])


@app.command("acknowledge")
def acknowledge(incident: IncidentId, message: Message = "", provider: OwnProvider = "") -> None:
    """Acknowledge an incident: its customers see that you are working on it."""
    _write(provider, incident, "acknowledged", message)


@app.command("update")
def update(incident: IncidentId, message: Message, provider: OwnProvider = "") -> None:
    """Write an update to the customers of an incident."""
    _write(provider, incident, "update", message)


@app.command("resolve")
def resolve(incident: IncidentId, message: Message = "", provider: OwnProvider = "") -> None:
    """Resolve an incident. This is refused while one of its critical alerts is failing."""
    _write(provider, incident, "resolved", message)


def _write(provider: str, incident_id: UUID, kind: str, text: str) -> None:
    client = connected()
    address = f"{provider_address(client, provider)}incidents/{incident_id}/updates/"
    incident = client.post(address, {"kind": kind, "text": text})
    output.result(incident, f"{_title(incident)} ({incident['state']}). Its customers see this on the service's page.")


def _title(incident: Json) -> str:
    return f"{incident['package_title']} {incident['version']}: {incident['cause']}"
