"""Commands for monthly statements, and for a provider's customers."""

from __future__ import annotations

from datetime import timedelta
from typing import Annotated, Any
from urllib.parse import quote

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.prices import AMOUNTS, costs_text
from anywhere.cli.lib.session import connected

LEVEL = ("AVAILABILITY", "TARGET", "DOWNTIME", "OUTAGES", "TIME TO RECOVER")


def customers(
    provider: Annotated[str, typer.Argument(help="The short name of the provider.")],
    search: Annotated[str, typer.Option(help="Filter by a part of the name.")] = "",
) -> None:
    """List a provider's customers, with the availability of their managed services in the last 30 days."""
    counts = ("organization", "installs", "managed_services", "open_incidents")
    output.listing(
        connected().pages(f"providers/{quote(provider, safe='')}/customers/", q=search),
        ("CUSTOMER", "INSTALLS", "MANAGED", "OPEN INCIDENTS", *LEVEL),
        lambda customer: (*(customer[name] for name in counts), *_level(customer["availability"])),
        "No customer matches." if search else "There are no customers yet. Practice clusters do not count.",
    )


def statement(
    provider: Annotated[str, typer.Argument(help="The provider; without it, list those that have statements.")] = "",
    customer: Annotated[str, typer.Option(help="As the provider: the customer's organization.")] = "",
    month: Annotated[str, typer.Option(help="Such as 2026-12; the current month by default.")] = "",
    as_csv: Annotated[bool, typer.Option("--csv", help="Print it as CSV.")] = False,
) -> None:
    """Show a month's costs and availability between a provider and a customer. Both see the same."""
    if not provider and (customer or month or as_csv):
        raise typer.BadParameter("Specify the provider. `anywhere statement` lists them.")
    client, slug = connected(), quote(provider, safe="")
    if not provider:
        providers = client.pages(f"{client.org}statements/")
        empty = "There are no statements yet. Practice clusters have none."
        output.listing(providers, ("PROVIDER", "NAME"), lambda row: (row["slug"], row["name"]), empty)
        return
    if customer:
        address = f"providers/{slug}/customers/{quote(customer, safe='')}/statement/"
    else:
        address = f"{client.org}statements/{slug}/"
    if output.options.json:
        output.document(client.get(address, month=month))
    elif as_csv:
        output.file(client.get(f"{address}export/", month=month).replace("\r\n", "\n"))
    else:
        _print(client.get(address, month=month))


def _print(document: dict[str, Any]) -> None:
    parties = f"{document['provider_name']} for {document['organization_name']}"
    state = "final" if document["is_final"] else "provisional"
    output.out.print(Text(f"Statement of {parties}, {document['month']} ({state})", "bold"))
    lines = [
        (line["package"], line["plan"], *(line[name] for name in AMOUNTS), costs_text(line))
        for line in document["lines"]
    ]
    output.table(("PACKAGE", "PLAN", "HOURS", "CPU H", "MEMORY GIB H", "STORAGE GIB H", "COST"), lines, "No usage.")
    output.out.print(Text(f"Total: {costs_text(document['total']) or 'no charge'}\n"))
    services = [
        (row["name"], row["package"], row["plan"], *_level(row["availability"])) for row in document["services"]
    ]
    output.table(("MANAGED SERVICE", "PACKAGE", "PLAN", *LEVEL), services, "No managed service was observed.")


def _level(level: dict[str, Any]) -> tuple[Any, ...]:
    if level["percent"] is None:
        return ("–",) * len(LEVEL)
    target = Text(", ".join(f"{target:g} %" for target in level["targets"]) or "–")
    if level["below_target"]:
        target = Text(f"{target}, missed by {output.count(level['below_target'], 'service')}", "red")
    down, recovery = _duration(level["down_seconds"]), _duration(level["seconds_to_recover"])
    return f"{level['percent']:g} %", target, down, level["outages"], recovery


def _duration(seconds: int | None) -> str:
    return "–" if seconds is None else output.duration(timedelta(seconds=seconds))
