"""How a provider's commands find and print the services of its customers."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated
from urllib.parse import quote
from uuid import UUID

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.management import Json, print_field

OwnProvider = Annotated[str, typer.Option("--provider", help="Your provider, when you have several.")]
ManagedName = Annotated[str, typer.Argument(help="The service as CUSTOMER/NAME, or its id in the list.")]
Reason = Annotated[str, typer.Option(help="The reason, which the customer sees.")]
Previous = Annotated[bool, typer.Option("--previous", help="Logs of each container's previous run.")]
EVENTS_SHOWN = 15


def provider_address(client: Client, provider: str) -> str:
    """Return the API path of the named provider, or of the organization's only one apart from the sample's."""
    if not provider:
        own = client.pages("providers/")
        chosen = [row for row in own if client.config.organization in ("", row["organization"])]
        chosen = [row for row in chosen if not row.get("is_sample")] or chosen
        if len(chosen) != 1:
            raise errors.own_provider_needed([row["slug"] for row in own])
        provider = chosen[0]["slug"]
    return f"providers/{quote(provider, safe='')}/"


def managed_address(client: Client, provider: str, reference: str) -> str:
    """Return the API path of a managed service. A bare name is refused: any customer can choose it."""
    address = f"{provider_address(client, provider)}managed/"
    customer, _, name = reference.partition("/")
    if not (customer and name):
        try:
            return f"{address}{UUID(reference)}/"
        except ValueError:
            raise errors.customer_needed(reference) from None
    grants = [row["id"] for row in client.pages(address, organization=customer, name=name)]
    if not grants:
        raise errors.not_found("managed service", reference, "List them: anywhere providers managed list")
    if len(grants) > 1:
        raise errors.ambiguous("managed service", grants, "Specify its ID.")
    return f"{address}{grants[0]}/"


def cause_text(service: Json) -> str:
    """Return why a managed service is unhealthy, and whether that is the provider's to repair."""
    side = "(on the customer's side)" if service["is_on_customer_side"] else ""
    return " ".join(filter(None, (service["cause"], side, "(simulated)" if service["is_simulated"] else "")))


def print_services(services: Sequence[Json], empty: str) -> None:
    """Print a list of managed services."""
    output.listing(
        services,
        ("SERVICE", "PACKAGE", "PLAN", "HEALTH", "SINCE", "ID", ""),
        lambda service: (
            f"{service['organization']}/{service['name']}",
            f"{service['package']} {service['version']}",
            service["plan"],
            output.verdict({"health": service}),
            output.age(service["since"]),
            service["id"],
            cause_text(service),
        ),
        empty,
    )


def print_health(title: str, status: Json) -> None:
    """Print what a customer's service is, and its health."""
    output.out.print(Text(title, "bold"))
    print_field("Package", f"{status['package']} {status['version']}, plan {status['plan'] or 'none'}")
    print_field("Kubernetes", status["kubernetes"] or "unknown")
    print_field("Health", Text.assemble(output.verdict({"health": status}), "  ", " ".join(status["reason"].split())))


def print_pods_and_events(status: Json) -> None:
    """Print the pods of a customer's service, and its newest events."""
    pods = [
        (pod["name"], "ready" if pod["ready"] else "not ready", pod["restarts"], pod["reason"], pod["message"])
        for workload in status["objects"]["workloads"]
        for pod in workload["pods"]
    ]
    output.out.print()
    output.table(("POD", "STATE", "RESTARTS", "REASON", ""), pods, "No pods have been observed.")
    events = [(output.age(row["at"]), row["reason"], row["object"], row["message"]) for row in status["events"]]
    output.out.print()
    output.table(("AGE", "EVENT", "OBJECT", "MESSAGE"), events[:EVENTS_SHOWN], "There are no events.")
