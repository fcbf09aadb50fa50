"""Commands with which a provider offers management, and sees the services that it manages."""

from __future__ import annotations

import re
from typing import Annotated

import typer

from anywhere.cli.catalog import customer_services, managed_actions
from anywhere.cli.catalog.customer_services import ManagedName, OwnProvider, Previous, Reason, managed_address
from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client, package_address, reference_of
from anywhere.cli.lib.completion import PackageName
from anywhere.cli.lib.management import (
    Json,
    availability_text,
    limits_text,
    print_actions,
    print_field,
    target_text,
    terms_text,
    window_text,
)
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local
from anywhere.cli.observing.logs import print_log_page
from anywhere.cli.observing.metrics import Panels, Range, Span, print_metrics, refuse_unknown_panels

app = typer.Typer(no_args_is_help=True)
TARGET = re.compile(r"(?:([^=]+)=)?([0-9]{1,3}(?:\.[0-9]+)?) ?%?")


@app.command("offer")
def offer(
    package: PackageName,
    target: Annotated[
        list[str] | None,
        typer.Option(help="An availability target: 99.5, or large=99.9 for one plan. Repeatable. Empty: none."),
    ] = None,
) -> None:
    """Offer to manage the services of a package. Targets replace all earlier ones of the offer."""
    body = {"availability_targets": dict(_parse_target(text) for text in target if text)} if target else {}
    client = connected()
    offered = client.post(_offer_address(client, package), body)
    output.result(offered, f"Customers can now install {package} with --managed. They see:\n{terms_text(offered)}")


def _parse_target(text: str) -> tuple[str, float]:
    if not (match := TARGET.fullmatch(text)):
        raise errors.invalid_target(text)
    return match[1] or "*", float(match[2])


def _offer_address(client: Client, package: str) -> str:
    return f"{package_address(package if '/' in package else reference_of(client.package(package)))}management/"


@app.command("terms")
def terms(package: PackageName) -> None:
    """Show whether a package's provider offers to manage it, with the consent and the targets."""
    client = connected()
    offered = client.get(_offer_address(client, package))
    refusal = errors.management_not_offered(package, offered["provider_name"]).detail
    output.result(offered, terms_text(offered) if offered["is_offered"] else refusal)


@app.command("withdraw")
def withdraw(package: PackageName) -> None:
    """Stop offering to manage a package's services. Existing ones stay managed."""
    client = connected()
    client.call("DELETE", _offer_address(client, package))
    output.result(None, f"You no longer offer to manage new services of {package}. Existing ones stay managed.")


@app.command("list")
def list_managed(
    customer: Annotated[str, typer.Option(help="Filter by organization.")] = "", provider: OwnProvider = ""
) -> None:
    """List the services that you manage, worst health first."""
    client = connected()
    services = client.pages(f"{customer_services.provider_address(client, provider)}managed/", organization=customer)
    customer_services.print_services(services, f"You manage no service{f' of {customer}' if customer else ''}.")


@app.command("show")
def show(name: ManagedName, provider: OwnProvider = "") -> None:
    """Show a service's health, limits, pods, events and actions. The customer sees this access."""
    client = connected()
    service = client.get(managed_address(client, provider, name))
    if output.options.json:
        output.document(service)
        return
    customer_services.print_health(f"{service['organization']}/{service['name']}", service["status"])
    for label, text in _fields(service).items():
        if text:
            print_field(label, text)
    customer_services.print_pods_and_events(service["status"])
    print_actions(service["actions"])


def _fields(service: Json) -> dict[str, str | None]:
    choices, backups = service["choices"], service["backups"]
    return {
        "Cause": service["cause"] and customer_services.cause_text(service),
        "Availability": availability_text(service["availability"]),
        "Target": target_text(service),
        "Backups": ", last at ".join(filter(None, (backups["state"].replace("_", " "), local(backups["last_at"])))),
        "Limits": limits_text(service["limits"]),
        "Window": window_text(choices["window"]) or "any time",
        "Replicas": ", ".join(f"{part['component']} {part['replicas']}" for part in choices["components"]),
        "Volumes": ", ".join(f"{volume['name']} {volume['size']}" for volume in choices["volumes"]),
        "Procedures": ", ".join(procedure["name"] for procedure in choices["procedures"]),
        "Update to": ", ".join(choices["versions"]),
        "Roll back to": choices["rollback_version"],
        "Needs approval": "; ".join(service["awaiting_approval"]),
    }


@app.command("logs")
def logs(name: ManagedName, previous: Previous = False, provider: OwnProvider = "") -> None:
    """Print a service's last 1000 log lines, with secrets masked. The customer sees this access."""
    client = connected()
    print_log_page(client, f"{managed_address(client, provider, name)}logs/", previous=previous)


@app.command("metrics")
def metrics(name: ManagedName, panel: Panels = None, range_: Span = Range.HOUR, provider: OwnProvider = "") -> int:
    """Show a service's current usage, or panels over time. The customer sees this access."""
    client = connected()
    everything = client.get(f"{managed_address(client, provider, name)}metrics/", range=range_.value)
    refuse_unknown_panels(panel, everything, lambda: everything)
    answer = everything | {"panels": [row for row in everything["panels"] if not panel or row["id"] in panel]}
    command = f"anywhere providers managed metrics {name}{f' --provider {provider}' if provider else ''}"
    return print_metrics(answer, range_ if panel else None, command)


app.registered_commands += managed_actions.app.registered_commands


@app.command("end")
def end(name: ManagedName, reason: Reason, provider: OwnProvider = "") -> None:
    """Stop managing a service. It keeps running, and only its customer can grant management again."""
    client = connected()
    client.post(f"{managed_address(client, provider, name)}end/", {"reason": reason})
    output.result(None, f"You no longer manage {name}. Its customer gets an alert with your reason.")
