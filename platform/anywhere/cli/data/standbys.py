"""Commands for standbys."""

from __future__ import annotations

from datetime import timedelta
from typing import Annotated, Any

import typer

from anywhere.cli.lib import completion, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait, WaitForEnd

app = typer.Typer(no_args_is_help=True)
Yes = Annotated[bool, typer.Option("--yes", help="Do not ask for confirmation.")]


def _pairs(client: Client, name: str, cluster: str, namespace: str) -> list[Any]:
    """Return the pairs of all services with this name: a standby often has that of its source."""
    named = client.namesakes("service", name, cluster, namespace, state="all")
    pairs = [pair for row in named for pair in client.get(f"services/{row['id']}/standbys/")["results"]]
    return list({pair["standby"]["id"]: pair for pair in pairs}.values())


def _side(client: Client, side: str, name: str, cluster: str, namespace: str) -> Any:
    """Return the only standby or former primary with this name; without one, the service as elsewhere."""
    states = ("promoting", "promoted")
    candidates = [
        pair[side]
        for pair in _pairs(client, name, cluster, namespace)
        if (pair["state"] != "promoted" if side == "standby" else pair["state"] in states)
        and name in (pair[side]["name"], pair[side]["id"])
        and cluster in ("", pair[side]["cluster"])
        and namespace in ("", pair[side]["namespace"])
    ]
    if len(candidates) == 1:
        return candidates[0]
    service = client.service(name, cluster, namespace)
    return {**service, "cluster": service["cluster"]["name"]}


def _named(side: dict[str, Any]) -> str:
    return f"{side['name']} on {side['cluster']}"


def _row(pair: dict[str, Any]) -> tuple[str, ...]:
    lag = "" if pair["lag_seconds"] is None else output.duration(timedelta(seconds=pair["lag_seconds"]))
    until = "" if pair["state"] == "promoted" else pair["complete_until"] or ""
    return _named(pair["standby"]), _named(pair["primary"]), pair["state"], lag, until, pair["problem"]


@app.command("list")
def list_standbys(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Show the standbys of a service, and their replication lag."""
    client, empty = connected(), ""
    if not (pairs := _pairs(client, name, cluster, namespace)):
        refusal = client.get(f"services/{client.service(name, cluster, namespace)['id']}/standbys/")["refusal"]
        empty = f"{name} has no standby. " + (
            refusal or f"Create one: anywhere standbys create {name}{output.here()} --cluster NAME"
        )
    output.listing(pairs, ("STANDBY", "SOURCE", "STATE", "LAG", "COMMITS UP TO", ""), _row, empty)


@app.command("create")
def create(
    name: ServiceName,
    cluster: Annotated[str, typer.Option(help="The cluster of the standby.", autocompletion=completion.clusters)],
    new_name: Annotated[str, typer.Option("--as", help="Its name; by default that of the source.")] = "",
    new_namespace: Annotated[str, typer.Option("--into", help="Its namespace; by default that of the source.")] = "",
    source: Annotated[
        str, typer.Option("--from", metavar="CLUSTER", help="The cluster of the source, if its name is not unique.")
    ] = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 3600,
) -> int:
    """Install a read-only standby that replicates a service."""
    client = connected()
    given = {"cluster": cluster, "name": new_name, "namespace": new_namespace}
    address = f"services/{client.service(name, source, namespace)['id']}/standbys/"
    return output.follow(
        client, client.post(address, {key: text for key, text in given.items() if text}), wait, timeout
    )


@app.command("promote")
def promote(
    name: ServiceName,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    source_is_off: Annotated[
        bool, typer.Option("--source-is-off", help="You have made sure that the source accepts no writes.")
    ] = False,
    yes: Yes = False,
    wait: WaitForEnd = False,
    timeout: Timeout = 3600,
) -> int:
    """Promote a standby to primary, and suspend its source."""
    client = connected()
    standby = _side(client, "standby", name, cluster, namespace)
    if not yes:
        lost = "What the standby cannot get from the source is lost. If it still runs, both accept writes."
        planned = "The source is suspended, and clients must connect to the standby. No acknowledged write is lost."
        pairs = client.get(f"services/{standby['id']}/standbys/")["results"]
        notes = [note for pair in pairs if pair["standby"]["id"] == standby["id"] for note in pair.get("notes", ())]
        output.confirm(f"Promote {_named(standby)}", "\n".join([lost if source_is_off else planned, *notes]))
    operation = client.post(f"services/{standby['id']}/standbys/promote/", {"source_is_off": source_is_off})
    return output.follow(client, operation, wait, timeout)


@app.command("release")
def release(
    name: ServiceName,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    yes: Yes = False,
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Start a former primary as a separate service, with the data that it had."""
    client = connected()
    former = _side(client, "primary", name, cluster, namespace)
    if not yes:
        output.confirm(f"Release {_named(former)}", "It accepts writes again, and they never reach the new primary.")
    operation = client.post(f"services/{former['id']}/standbys/release/", {"confirm": former["name"]})
    return output.follow(client, operation, wait, timeout)
