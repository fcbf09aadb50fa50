"""Prints what a package, an install or a change costs. A price that cannot be had never stops the command."""

from __future__ import annotations

import time
from contextlib import suppress
from typing import Any

from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client, package_address
from anywhere.cli.lib.errors import CliError

AMOUNTS = {
    "hours": "hours",
    "cpu_hours": "CPU hours",
    "memory_gib_hours": "GiB hours of memory",
    "storage_gib_hours": "GiB hours of storage",
}
WAIT_SECONDS = 20  # for the dry run that finds the exact sizes


def costs_text(line: dict[str, Any]) -> str:
    """Return the costs of a line as "12.00 EUR + 3.00 USD"."""
    return " + ".join(f"{cost['amount']} {cost['currency']}" for cost in line["costs"])


def show(estimate: dict[str, Any] | None, label: str = "Price", *, is_result: bool = False) -> None:
    """Print an estimate; on standard error unless it is the command's result, since a manifest may be piped."""
    if estimate and not output.options.json:
        console = output.out if is_result else output.err
        console.print(Text(f"{label}: {estimate['summary']}"), soft_wrap=True)
        for detail in estimate["details"]:
            console.print(Text(f"  {detail}", "dim"), soft_wrap=True)


def of_plans(client: Client, package: str, version: str) -> None:
    """Print the price of each plan that has one."""
    for estimate in _get(client, package_address(package), version=version).get("plans", ()):
        show(estimate, _label(estimate), is_result=True)


def before_install(client: Client, preflight: dict[str, Any]) -> None:
    """Print the price of an install, given as the body of its preflight."""
    choices = {"version": preflight.get("version", ""), "without": ",".join(preflight.get("without", ()))}
    if not (plans := _get(client, package_address(preflight["package"]), **choices).get("plans")):
        return
    if result := _dry_run(client, f"{client.org}preflight/", preflight):
        show(result["clusters"][0].get("price"))
        return
    for estimate in plans:
        if preflight.get("plan") in (None, estimate["plan"]):
            show(estimate, _label(estimate))


def before_change(client: Client, address: str, change: dict[str, Any]) -> None:
    """Print the price of the service or stack at `address` after a change, given as the body of its plan."""
    running = _get(client, address)
    if not running.get("has_prices"):
        return
    if result := _dry_run(client, f"{address}plan/", change):
        show(result.get("price"))
    else:
        show(running["price"], "Price before this change")


def at_present(client: Client, address: str) -> None:
    """Print the price of the service at `address`, with the rates at which it would grow."""
    show(_get(client, address).get("price"), "Price at its current size")


def _label(estimate: dict[str, Any]) -> str:
    return f"Price of plan {estimate['plan']}" if estimate["plan"] else "Price"


def _get(client: Client, address: str, **query: str) -> dict[str, Any]:
    with suppress(CliError):  # an earlier portal has no estimates
        return {} if output.options.json else dict(client.get(f"{address}estimate/", **query))
    return {}


def _dry_run(client: Client, address: str, body: dict[str, Any]) -> dict[str, Any] | None:
    with suppress(CliError):  # the request itself reports a refusal
        question = client.post(address, body)
        for _ in client.events(question["id"], time.monotonic() + WAIT_SECONDS):
            pass
        answer = client.operation(question["id"])
        return dict(answer["result"]) if answer["state"] == "succeeded" else None
    return None
