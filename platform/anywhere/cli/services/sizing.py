"""`anywhere services right-size`: advice on what a service requests, and applying it."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.errors import DONE, FAILED
from anywhere.cli.lib.measures import format_measure
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait
from anywhere.cli.services import edits

RESOURCES = {"cpu": ("CPU", "cores"), "memory": ("Memory", "bytes")}


def right_size(
    name: ServiceName,
    apply: Annotated[bool, typer.Option("--apply", help="Apply the recommendation.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what applying it would change.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Show how much CPU and memory a service should request, from its use in the last 8 days."""
    client = connected()
    service = client.service(name, cluster, namespace)
    address = f"services/{service['id']}/"
    advice = client.get(f"{address}right-sizing/")
    body = {"values": advice["values"]}
    if not output.options.json:
        _print(advice)
    if advice["values"] and dry_run:
        return edits.plan(client, address, {**body, "merge": True}, timeout)
    if advice["values"] and apply:
        return output.follow(client, edits.patch(client, service, body), wait, timeout)
    if output.options.json:
        output.document(advice)
    elif advice["results"]:
        output.out.print(
            "Apply it with --apply; the pods restart." if advice["values"] else "No change is recommended."
        )
    return FAILED if advice["state"] == "unreachable" else DONE


def _print(advice: dict[str, Any]) -> None:
    output.out.print(Text(advice["detail"]), soft_wrap=True)
    rows = [
        (one["path"], ", ".join(one["containers"]), title,
         *(format_measure(one[amount], unit) for amount in ("requested", "used", "advised")), one["reason"])
        for one in advice["results"]
        for title, unit in [RESOURCES[one["resource"]]]
    ]  # fmt: skip
    if rows:
        output.table(("VALUE", "CONTAINERS", "RESOURCE", "REQUESTED", "USED", "RECOMMENDED", ""), rows, "")
