"""Commands for the policies of services, and for the switch that pauses them."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output, prices, times
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
PolicyId = Annotated[str, typer.Argument(help="The policy's id as `anywhere policies list` shows it, or its kind.")]
Component = Annotated[str, typer.Option(help="The component to scale, if the service has several.")]
WholeCluster = Annotated[str, typer.Option("--cluster", help="Only on this cluster, not in the whole organization.")]
ID_LENGTH = 8
ACTIONS = ("scale", "suspend", "resume")


@app.command("list")
def list_policies(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """List a service's policies with their last and next action, and the values that they chose."""
    client = connected()
    automation = client.get(address(client, name, cluster, namespace))
    if output.options.json:
        output.document(automation)
        return
    if pause := automation["pause"]:
        _say(f"All policies of the {pause['scope']} are paused.")
    rows = [
        (one["id"][:ID_LENGTH], one["summary"], _last(one["last_action"]), _status(one))
        for one in automation["policies"]
    ]
    output.table(("ID", "POLICY", "LAST", "NEXT"), rows, f"{name} has no policies.")
    for policy in automation["policies"]:
        if policy["kind"] == "upkeep":
            completed = times.local(policy["completed_at"]) if policy["completed_at"] else "none yet"
            _say(f"Last complete {policy['spec']['procedure']}: {completed}.")
    for one in automation["overrides"]:
        if one["value"] != one["own"]:
            _say(f"{one['path']} is {one['value']}, set by a policy; your value is {one['own']}.")


@app.command("history")
def history(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """List what policies did for a service, newest first."""
    client = connected()
    output.listing(
        client.get(address(client, name, cluster, namespace))["actions"],
        ("TIME", "OUTCOME", "ACTION", "REASON"),
        lambda one: (times.local(one["at"]), one["outcome"], one["summary"], one["reason"]),
        f"No policy has acted on {name}.",
    )


@app.command("schedule")
def schedule(
    name: ServiceName,
    action: Annotated[str, typer.Argument(help="scale, suspend, resume, or a maintenance task, such as repair.")],
    cron: Annotated[
        str,
        typer.Argument(
            help='When, such as "0 8 * * 1-5" for 08:00 on weekdays. Maintenance also takes off and default.'
        ),
    ],
    replicas: Annotated[int | None, typer.Option(help="The number to scale to.")] = None,
    component: Component = "",
    time_zone: Annotated[str, typer.Option(help="Such as Europe/Berlin; by default this machine's.")] = "",
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the next runs.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Scale, suspend or resume a service at set times, or change when its scheduled maintenance runs."""
    client = connected()
    zone = time_zone or times.own_time_zone() or "UTC"
    path = address(client, name, cluster, namespace)
    if action in ACTIONS:
        spec = {"action": action, "cron": cron, "time_zone": zone, "component": component, "replicas": replicas}
        show(client.post(path + ("preview/" if dry_run else ""), {"kind": "schedule", "spec": spec}))
        return
    procedures = [entry["name"] for entry in client.get(path)["options"].get("upkeep", {}).get("procedures", [])]
    if action not in procedures:
        raise typer.BadParameter(f"Choose one of: {', '.join([*ACTIONS, *procedures])}.", param_hint="ACTION")
    words: dict[str, dict[str, Any]] = {"off": {"enabled": False}, "default": {}}
    upkeep = {"procedure": action, **words.get(cron, {"cron": cron, "time_zone": zone})}
    if dry_run:
        show(client.post(f"{path}preview/", {"kind": "upkeep", "spec": upkeep}))
    else:
        _add_or_change(client, path, "upkeep", upkeep, "procedure")


@app.command("autoscale")
def autoscale(
    name: ServiceName,
    minimum: Annotated[int, typer.Option("--min", help="The minimum number of replicas.")],
    maximum: Annotated[int, typer.Option("--max", help="The maximum number of replicas.")],
    metric: Annotated[str, typer.Option(help="cpu, memory, or the id of one of the package's panels.")] = "cpu",
    target: Annotated[float, typer.Option(help="The load of one replica; for cpu and memory in percent.")] = 70,
    down_after: Annotated[int, typer.Option(help="Minutes of lower load before it scales down.")] = 10,
    component: Component = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Autoscale a service by its load, within bounds. This replaces the component's earlier setting."""
    client = connected()
    spec = {"component": component, "minimum": minimum, "maximum": maximum, "metric": metric, "target": target}
    spec["down_after_minutes"] = down_after
    _add_or_change(client, address(client, name, cluster, namespace), "load", spec, "component")


@app.command("grow-disk")
def grow_disk(
    name: ServiceName,
    limit: Annotated[str, typer.Option(metavar="SIZE", help="The maximum size, such as 100Gi.")],
    percent: Annotated[int, typer.Option(help="The usage at which a volume is expanded.")] = 85,
    path: Annotated[str, typer.Option(help="The value that sets the size, if the service has several.")] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Expand a service's volumes by a quarter when they fill up. This replaces their earlier setting."""
    client = connected()
    spec = {"path": path, "limit": limit, "percent": percent}
    _add_or_change(client, address(client, name, cluster, namespace), "disk", spec, "path")


@app.command("rotate")
def rotate(
    name: ServiceName,
    days: Annotated[int, typer.Option(help="The days from one rotation to the next.")] = 30,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Rotate the passwords of the services that are bound to this one regularly. This replaces the earlier setting."""
    client = connected()
    _add_or_change(client, address(client, name, cluster, namespace), "rotation", {"days": days}, "")


def _add_or_change(client: Client, path: str, kind: str, spec: dict[str, Any], key: str) -> None:
    """Replace the policy of this kind whose spec has the same `key`, or add one."""
    if kind in ("disk", "load"):
        prices.at_present(client, path.removesuffix("policies/"))
    checked = client.post(f"{path}preview/", {"kind": kind, "spec": spec})["spec"]
    same = [
        one for one in client.get(path)["policies"] if one["kind"] == kind and one["spec"].get(key) == checked.get(key)
    ]
    if same:
        show(client.save("PATCH", f"policies/{same[0]['id']}/", {"spec": checked}))
    else:
        show(client.post(path, {"kind": kind, "spec": checked}))


@app.command("remove")
def remove(name: ServiceName, policy: PolicyId, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Remove a policy. The service keeps its current size."""
    client = connected()
    chosen = _policy(client, address(client, name, cluster, namespace), policy)
    client.call("DELETE", f"policies/{chosen['id']}/")
    output.result(chosen, "The policy is removed.")


@app.command("continue")
def continue_policy(
    name: ServiceName, policy: PolicyId, cluster: ClusterOfService = "", namespace: Namespace = ""
) -> None:
    """Resume a policy that has stopped, or that is on hold after a manual change."""
    client = connected()
    show(client.post(f"policies/{_policy(client, address(client, name, cluster, namespace), policy)['id']}/continue/"))


@app.command("pause")
def pause_all(
    paused: Annotated[bool | None, typer.Option("--on/--off", help="Pause all policies, or resume them.")] = None,
    cluster: WholeCluster = "",
) -> None:
    """Pause all policies of the organization or of a cluster. Without --on or --off, show whether they are paused."""
    client = connected()
    path = (f"clusters/{client.cluster(cluster)['id']}/" if cluster else client.org) + "automation/"
    switch = client.get(path) if paused is None else client.post(path, {"paused": paused})
    pause = switch["pause"]
    output.result(switch, f"All policies of the {pause['scope']} are paused." if pause else "Policies are not paused.")


def address(client: Client, name: str, cluster: str, namespace: str) -> str:
    """Return the path of a service's policies."""
    return f"services/{client.service(name, cluster, namespace)['id']}/policies/"


def show(policy: dict[str, Any]) -> None:
    """Print a policy with its next runs."""
    if output.options.json:
        output.document(policy)
        return
    _say(f"{policy['summary']}.")
    if policy["next_runs"]:
        _say(f"Next runs: {_runs(policy)}")


def _policy(client: Client, path: str, text: str) -> Any:
    found = [one for one in client.get(path)["policies"] if text in (one["kind"], one["id"], one["id"][:ID_LENGTH])]
    if not found:
        raise errors.not_found("policy", text)
    if len(found) > 1:
        raise errors.ambiguous("policy", [one["id"][:ID_LENGTH] for one in found], "Specify its ID.")
    return found[0]


def _say(sentence: str) -> None:
    output.out.print(Text(sentence), soft_wrap=True)


def _runs(policy: dict[str, Any]) -> str:
    return ", ".join(times.local(run, "%a %Y-%m-%d %H:%M") for run in policy["next_runs"])


def _last(action: dict[str, Any] | None) -> str:
    return f"{times.local(action['at'])} {action['outcome']}" if action else ""


def _status(policy: dict[str, Any]) -> str:
    if policy["stopped_at"]:
        return f"Stopped after {policy['failures']} failures: {policy['note']}"
    return "Being removed." if policy["is_leaving"] else f"{policy['note']} {_runs(policy)}".strip()
