"""The command that moves a service to another cluster."""

from __future__ import annotations

from math import ceil
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import completion, output
from anywhere.cli.lib.completion import Namespace, ServiceName
from anywhere.cli.lib.errors import DONE, FAILED
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, WaitForEnd
from anywhere.lib import quantities

METHODS = {"standby": "a standby is promoted", "volumes": "its volumes are copied", "install": "it has no data to copy"}


def move(
    name: ServiceName,
    cluster: Annotated[str, typer.Option(help="The cluster to move to.", autocompletion=completion.clusters)],
    source: Annotated[
        str,
        typer.Option(
            "--from",
            metavar="CLUSTER",
            help="Its cluster, when several have this name.",
            autocompletion=completion.clusters,
        ),
    ] = "",
    namespace: Namespace = "",
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what would move, and the downtime.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")] = False,
    wait: WaitForEnd = False,
    timeout: Timeout = 3600,
) -> int:
    """Move a service to another cluster, with its data and the services that are bound with it."""
    client = connected()
    service = client.service(name, source, namespace, cluster_option="--from")
    plan = client.post(f"services/{service['id']}/move/plan/", {"cluster": cluster})
    body = {"cluster": cluster, "services": [one["id"] for one in plan["services"]]}
    if output.options.json and dry_run:
        output.document(plan)
    elif not output.options.json:
        for line in plan["refusals"] or _lines(plan, cluster):
            output.out.print(Text(line), soft_wrap=True)
    if dry_run or (plan["refusals"] and not output.options.json):
        return FAILED if plan["refusals"] else DONE
    if not yes:
        output.confirm(f"Move {service['name']} to {cluster}", "Clients that do not move need the new address.")
    return output.follow(client, client.act(service, "move", body), wait, timeout)


def _lines(plan: dict[str, Any], cluster: str) -> list[str]:
    lines = []
    for one in plan["services"]:
        size = f" ({'' if one['is_measured'] else 'at most '}{quantities.size(one['bytes'])})" if one["bytes"] else ""
        other_class = " It gets the default storage class." if one["changes_storage_class"] else ""
        lines.append(f"{one['name']} moves: {METHODS[one['moved_by']]}{size}.{other_class}")
        lines += [f"  {note}" for note in one.get("notes", ())]
    lines += [f"{name} stays, with its data: the {name} on {cluster} is bound instead." for name in plan["rebound"]]
    seconds = plan["interruption_seconds"]
    length = f"{seconds} seconds" if seconds < 120 else f"{ceil(seconds / 60)} minutes"
    is_guess = any(one["moved_by"] == "volumes" and not one["is_measured"] for one in plan["services"])
    if_full = " if the volumes are full" if is_guess else ""
    return [*lines, f"Expected downtime: about {length}{if_full}."]
