"""Commands for what services used in a month, and for the prices of packages."""

from __future__ import annotations

from typing import Annotated

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.client import package_address, reference_of
from anywhere.cli.lib.completion import PackageName
from anywhere.cli.lib.prices import AMOUNTS, costs_text
from anywhere.cli.lib.session import connected

prices_app = typer.Typer(no_args_is_help=True)
LINES_CUT = "Only the largest lines are shown. The total includes all lines, and --csv prints them all."


def usage(
    month: Annotated[str, typer.Option(help="Such as 2026-12; the current month by default.")] = "",
    provider: Annotated[str, typer.Option(help="Show what everybody used of this provider's packages.")] = "",
    as_csv: Annotated[bool, typer.Option("--csv", help="Print the lines as CSV.")] = False,
) -> None:
    """Show the hours of plans, CPU, memory and storage of a month, and what they cost."""
    client = connected()
    address = f"providers/{provider}/usage/" if provider else f"{client.org}usage/"
    if as_csv and not output.options.json:
        output.file(client.get(f"{address}export/", month=month).replace("\r\n", "\n"))
        return
    found = client.get(address, month=month)
    if output.options.json:
        output.document(found)
        return
    names = ("organization", "package", "plan") if provider else ("name", "cluster", "package", "plan")
    rows = [
        [*(line[name] for name in names), *(line[name] for name in AMOUNTS), costs_text(line)]
        for line in found["lines"]
    ]
    where = " outside of practice clusters" if provider else ""
    head = ("CPU H", "MEMORY GIB H", "STORAGE GIB H", "COST")
    output.table(
        (*(name.upper() for name in names), "HOURS", *head), rows, f"Nothing was used in {found['month']}{where}."
    )
    if rows:
        total = ", ".join(f"{found['total'][name]:g} {label}" for name, label in AMOUNTS.items())
        is_free = not provider and all(line["is_practice"] for line in found["lines"])
        free = "Practice clusters are free." if is_free else "Nothing has a price."
        output.out.print(f"In {found['month']}: {total}. {costs_text(found['total']) or free}")
    if found["cut"]:
        output.out.print(LINES_CUT, soft_wrap=True)


def _address(package: str) -> str:
    """Return the API path of a package's prices, which includes its provider."""
    if "/" not in package:
        package = reference_of(connected().get(package_address(package)))
    return f"{package_address(package)}prices/"


@prices_app.command("list")
def list_prices(package: PackageName) -> None:
    """List the prices of a package's plans: future, current and past."""
    found = connected().pages(_address(package))
    if output.options.json:
        output.document(found)
        return
    rows = [
        (
            p["plan"] or "all others",
            p["currency"],
            *(f"{float(p[name]):g}" for name in PARTS),
            p["since"][:16],
            p["id"],
            (p.get("notice_until") or p["since"])[:16],
        )
        for p in found
    ]
    head = ("PLAN", "CURRENCY", "HOUR", "CPU HOUR", "GIB HOUR", "GIB OF STORAGE A MONTH", "SINCE (UTC)", "ID")
    output.table((*head, "INCREASE APPLIES FROM"), rows, f"{package} has no price.")


PARTS = ("per_hour", "per_cpu_hour", "per_memory_hour", "per_storage_month")


@prices_app.command("set")
def set_price(
    package: PackageName,
    currency: Annotated[str, typer.Option(help="A three-letter code, such as EUR.")],
    plan: Annotated[str, typer.Option(help="The plan; by default, all plans without their own price.")] = "",
    per_hour: Annotated[str, typer.Option(help="For an hour of the plan.")] = "0",
    per_cpu_hour: Annotated[str, typer.Option(help="Per requested core per hour.")] = "0",
    per_memory_hour: Annotated[str, typer.Option(help="Per requested GiB of memory per hour.")] = "0",
    per_storage_month: Annotated[str, typer.Option(help="Per GiB of volumes per month (730 hours).")] = "0",
    since: Annotated[str, typer.Option(help="Start time, such as 2027-01-01T00:00Z; now by default.")] = "",
) -> None:
    """Set what a plan costs from now on or later. An increase applies to existing services after 30 days' notice."""
    body = {"plan": plan, "currency": currency, "since": since or None}
    amounts = dict(zip(PARTS, (per_hour, per_cpu_hour, per_memory_hour, per_storage_month), strict=True))
    found = connected().post(_address(package), body | amounts)
    sentence = f"The price takes effect at {_minute(found['since'])} UTC."
    if (notice := found.get("notice_until")) and notice != found["since"]:
        sentence += (
            f" If it is an increase, existing services pay it from {_minute(notice)} UTC, and their organizations"
        )
        sentence += " get an alert now."
    output.result(found, sentence)


def _minute(time: str) -> str:
    return time[:16].replace("T", " ")


@prices_app.command("remove")
def remove_price(
    package: PackageName, price: Annotated[str, typer.Argument(help="The ID, as `anywhere prices list` shows it.")]
) -> None:
    """Remove a price that is not in effect yet."""
    connected().call("DELETE", f"{_address(package)}{price}/")
    output.result(None, "The price was removed.")
