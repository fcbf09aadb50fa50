"""Commands for a service's drift and repairs."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import output, times
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait
from anywhere.cli.services import policies

app = typer.Typer(no_args_is_help=True)
Ids = Annotated[list[str], typer.Argument(help="The ids that `anywhere healing check` shows.")]
Playbooks = Annotated[list[str] | None, typer.Option(metavar="PLAYBOOK", help="Such as changed_fields; repeatable.")]


@app.command("check")
def check(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Detect drift from a service's release, with who changed it and when, and anything else that needs repair."""
    client = connected()
    _show(client.get(_address(client, name, cluster, namespace)), name)


@app.command("revert")
def revert(
    name: ServiceName,
    ids: Ids,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Revert drift. A change of a workload restarts its pods."""
    client = connected()
    operation = client.post(f"{_address(client, name, cluster, namespace)}revert/", {"differences": ids})
    return output.follow(client, operation, wait, timeout, f"{name} is repaired.")


@app.command("keep")
def keep(
    name: ServiceName,
    ids: Ids,
    any_value: Annotated[bool, typer.Option("--ignore", help="Ignore these fields, whatever their values.")] = False,
    undo: Annotated[bool, typer.Option("--undo", help="Treat them as drift again.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Accept drift: no policy reverts or reports it."""
    client = connected()
    body = {"differences": ids, "state": "open" if undo else "ignored" if any_value else "kept"}
    _show(client.post(f"{_address(client, name, cluster, namespace)}accept/", body), name)


@app.command("repair")
def repair(
    name: ServiceName,
    playbook: Annotated[str, typer.Argument(help="crash_loop, failed_pods, lost_node or lost_member.")],
    confirm: Annotated[str, typer.Option(help="The name of the unresponsive node, which must be off.")] = "",
    pod: Annotated[str, typer.Option(help="Repair only this pod.")] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Run a playbook now. lost_member deletes the member's volume, and copies its data from the others."""
    client = connected()
    body = {"playbook": playbook, "confirm": confirm} | ({"pod": pod} if pod else {})
    operation = client.post(f"{_address(client, name, cluster, namespace)}repair/", body)
    return output.follow(client, operation, wait, timeout, f"{name} is repaired.")


@app.command("set")
def set_modes(
    name: ServiceName,
    act: Playbooks = None,
    suggest: Playbooks = None,
    off: Playbooks = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Set playbooks to act, to suggest or to off. The others keep their mode."""
    client = connected()
    path = policies.address(client, name, cluster, namespace)
    modes = {one: mode for mode, named in (("act", act), ("suggest", suggest), ("off", off)) for one in named or ()}
    policy = next((one for one in client.get(path)["policies"] if one["kind"] == "healing"), None)
    if policy is None:
        policies.show(client.post(path, {"kind": "healing", "spec": modes}))
    else:
        policies.show(client.save("PATCH", f"policies/{policy['id']}/", {"spec": policy["spec"] | modes}))


def _address(client: Client, name: str, cluster: str, namespace: str) -> str:
    return f"services/{client.service(name, cluster, namespace)['id']}/healing/"


def _show(found: dict[str, Any], name: str) -> None:
    if output.options.json:
        output.document(found)
        return
    lines = [_difference(one) for one in found["differences"]]
    lines += [f"{one['playbook']}: {one['text']}" for one in found["signs"]]
    for line in lines + found["unchecked"] or [f"{name} has no drift, and needs no repair."]:
        output.out.print(Text(line), soft_wrap=True)


def _difference(one: dict[str, Any]) -> str:
    who = f" by {one['manager']}" if one["manager"] else ""
    when = f" at {times.local(one['at'])}" if one["at"] else ""
    state = "" if one["state"] == "open" else f" ({one['state']})"
    head = f"{one['id']}  {one['kind']} {one['name']}: {one['path']} {one['what']}{who}{when}{state}".replace(
        ":  ", ": "
    )
    values = [f"{word}: {one[key]}" for word, key in (("release", "wanted"), ("now", "live")) if one[key] is not None]
    return "\n          ".join(filter(None, (head, *values, one["warning"])))
