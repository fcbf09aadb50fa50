"""Commands for the versions of a model."""

from __future__ import annotations

import time
from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout

app = typer.Typer(no_args_is_help=True)
Number = Annotated[int, typer.Argument(help="Its number in the registry.")]
Comment = Annotated[str, typer.Option(help="For the audit trail.")]
WaitForLive = Annotated[bool, output.wait_option("Wait until it is live; fail if it is stopped.")]
UNDER_WAY = ("checking", "waiting", "building", "starting", "canary", "promoting")


def _address(client: Client, name: str, cluster: str, namespace: str, resource: str = "model-versions") -> str:
    service = client.service(name, cluster, namespace)
    if not service["has_model_versions"]:
        detail = "These commands are for services of the package model-server; upgrade an older one first."
        raise errors.CliError(f"{name} is not a model server", detail, errors.REFUSED)
    return f"services/{service['id']}/{resource}/"


def _find(gate: dict[str, Any], number: int) -> dict[str, Any]:
    for version in gate["results"]:
        if version["number"] == number:
            return dict(version)
    detail = gate["problem"] or "A version is listed within a minute after its training run has ended."
    raise errors.CliError(f"Version {number} is not among the recent ones", detail, errors.NOT_FOUND)


def _note(version: dict[str, Any]) -> str:
    missing = version["approvals_missing"]
    more = "more " if version["approvals"] else ""
    return f"It needs {output.count(missing, f'{more}approval')}." if missing else str(version["reason"])


def _status(version: dict[str, Any]) -> str:
    return f"Version {version['number']}: {version['stage'].replace('_', ' ')}. {_note(version)}".strip()


def _row(version: dict[str, Any]) -> tuple[Any, ...]:
    metrics = " ".join(f"{name}={value:g}" for name, value in list(version["metrics"].items())[:3])
    stage, age = version["stage"].replace("_", " "), output.age(version["since"])
    return version["number"], stage, age, version["digest"][:12], metrics, _note(version)


def _follow(client: Client, address: str, version: dict[str, Any], wait: bool, timeout: float) -> int:
    ends, shown = time.monotonic() + timeout, ""
    while wait and version["stage"] in UNDER_WAY:
        if time.monotonic() > ends:
            raise errors.CliError("The version is not live yet", _status(version), errors.TIMED_OUT)
        if shown != _status(version):
            output.err.print(shown := _status(version))
        time.sleep(2)
        version = _find(client.get(address), version["number"])
    output.result(version, _status(version))
    return errors.FAILED if wait and version["stage"] != "live" else errors.DONE


@app.command("list")
def list_versions(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Show the model versions of a model server, their traffic, and recent retraining."""
    client = connected()
    gate = client.get(_address(client, name, cluster, namespace))
    if output.options.json:
        output.document(gate)
        return
    no_gate = "has no promotion rules: set promotion.model and bindings.mlflow"
    empty = f"No version of {gate['model']} was found yet." if gate["model"] else f"{name} {no_gate}."
    output.table(("VERSION", "STAGE", "SINCE", "DIGEST", "METRICS", ""), map(_row, gate["results"]), empty)
    shares = [f"Version {share['version']} gets {share['weight']} % of the requests." for share in gate["traffic"]]
    runs = [
        f"Run {run['run']} of {run['job']}, {output.age(run['at'])}: {run['reason']}" for run in gate["retrainings"]
    ]
    for line in filter(None, [*shares, *runs, gate["retraining_note"], gate["problem"]]):
        output.out.print(line)


@app.command("approve")
def approve(
    name: ServiceName,
    version: Number,
    digest: Annotated[str, typer.Option(help="Approve only if its digest begins with this.")] = "",
    comment: Comment = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForLive = False,
    timeout: Timeout = 3600,
) -> int:
    """Approve a version that has met the thresholds."""
    client = connected()
    address = _address(client, name, cluster, namespace)
    whole = _find(client.get(address), version)["digest"]
    body = {"version": version, "digest": whole if whole.startswith(digest) else digest, "comment": comment}
    approved = _find(client.post(f"{address}approve/", body), version)
    output.err.print("Your approval is recorded.")
    return _follow(client, address, approved, wait, timeout)


@app.command("reject")
def reject(
    name: ServiceName, version: Number, comment: Comment = "", cluster: ClusterOfService = "", namespace: Namespace = ""
) -> None:
    """Stop a version that is not live yet, or a live one whose pods fail."""
    client = connected()
    gate = client.post(f"{_address(client, name, cluster, namespace)}reject/", {"version": version, "comment": comment})
    output.result(gate, f"Version {version} is rejected.")


@app.command("promote")
def promote(
    name: ServiceName,
    version: Number,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForLive = False,
    timeout: Timeout = 3600,
) -> int:
    """End a canary early, roll back to a version that was live, or apply the promotion rules to any other again."""
    client = connected()
    address = _address(client, name, cluster, namespace)
    gate = client.post(f"{address}promote/", {"version": version})
    return _follow(client, address, _find(gate, version), wait, timeout)


def _drift_row(feature: dict[str, Any]) -> tuple[str, ...]:
    if feature["psi"] is None:
        return feature["name"], feature["kind"], "not enough data", "", ""
    moved = max(feature["bins"], key=lambda one: abs((one["current"] or 0) - one["training"]))
    change = f"{moved['range']}: {moved['training'] * 100:.0f} % → {(moved['current'] or 0) * 100:.0f} %"
    state = "drifted" if feature["has_drifted"] else "no drift"
    return feature["name"], feature["kind"], state, f"{feature['psi']:.2f}", change


@app.command("drift")
def drift(
    name: ServiceName,
    version: Annotated[str, typer.Argument(help="By default the one with the most traffic.")] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Compare the inputs and predictions of a version with those of its training, also after a rollback."""
    client = connected()
    report = client.get(_address(client, name, cluster, namespace, "model-drift"), version=version)
    if output.options.json:
        output.document(report)
    else:
        columns = ("FEATURE", "KIND", "STATE", "PSI", "LARGEST CHANGE")
        output.table(columns, map(_drift_row, report["features"]), report["problem"])
