"""Commands for the runs of a job, and of an app's scheduled commands."""

from __future__ import annotations

import math
import time
from datetime import UTC, datetime
from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output, times
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.errors import DONE, FAILED, TIMED_OUT, CliError
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
Number = Annotated[int | None, typer.Argument(min=1, help="The number of the run; by default the newest.")]
Cron = Annotated[str, typer.Option(metavar="NAME", help="One of an app's scheduled commands.")]
POLL_SECONDS, OPERATION_SECONDS = 2, 300


@app.command("list")
def list_runs(name: ServiceName, cron: Cron = "", cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """List the last 100 runs, newest first."""
    client = connected()
    service = client.service(name, cluster, namespace)
    history = _history(client, f"services/{service['id']}/runs/", cron)
    if not service["has_runs"] and not history["runs"]:
        raise CliError(f"{name} is not a job", "Its package version has no run history.", errors.REFUSED)
    if output.options.json:
        output.document(history)
        return
    has_commands = any(run.get("command") for run in history["runs"])
    columns = ("RUN", *(["CRON"] if has_commands else []), "STATE", "STARTED", "DURATION", "BY", "NOTE")
    output.table(columns, (_row(run, has_commands) for run in history["runs"]), f"{name} has no runs.")
    for schedule in filter(None, (history["schedule"], *history.get("commands", ()))):
        coming = f" Next: {times.local(schedule['next_at'])}." if schedule["next_at"] else ""
        output.err.print(f"{schedule.get('name', 'It')} runs {schedule['text']} ({schedule['time_zone']}).{coming}")
    if history["problem"]:
        output.err.print(f"This may be out of date. {history['problem']}")


@app.command("start")
def start(
    name: ServiceName,
    cron: Cron = "",
    reason: Annotated[str, typer.Option(help="A note for the run history.")] = "",
    wait: Annotated[bool, output.wait_option("Print its log until it ends; fail if it fails.")] = False,
    timeout: Annotated[int | None, typer.Option(min=1, help="Seconds to wait; the run continues afterwards.")] = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> int:
    """Run a job now, or a scheduled command of an app."""
    client = connected()
    runs = _address(client, name, cluster, namespace)
    body = {"reason": reason} | ({"command": cron} if cron else {})
    operation = output.watch(client, client.post(runs, body), OPERATION_SECONDS)
    if operation["state"] != "succeeded":
        output.result(operation, "No run was started.")
        return output.ended(operation)
    number = operation["result"]["number"]
    if wait:
        return _follow(client, f"{runs}{number}/", timeout or math.inf)
    sentence = f"Run {number} has started. Follow it: anywhere runs logs {name}{output.here()} {number} --follow"
    output.result(client.get(f"{runs}{number}/"), sentence)
    return DONE


@app.command("logs")
def logs(
    name: ServiceName,
    number: Number = None,
    cron: Cron = "",
    follow: Annotated[
        bool, typer.Option("--follow", "-f", help="Follow the log until it ends; fail if it fails.")
    ] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> int:
    """Print the last 2000 lines of a run's log, also after its pods are gone."""
    client = connected()
    address = _run_address(client, _address(client, name, cluster, namespace), name, number, cron)
    if follow:
        return _follow(client, address, math.inf)
    run = client.get(address)
    if output.options.json:
        output.document(run)
    else:
        _print_news(run, None)
    return DONE


@app.command("stop")
def stop(
    name: ServiceName, number: Number = None, cron: Cron = "", cluster: ClusterOfService = "", namespace: Namespace = ""
) -> int:
    """Stop a run. The schedule stays."""
    client = connected()
    address = _run_address(client, _address(client, name, cluster, namespace), name, number, cron)
    return output.follow(client, client.post(f"{address}stop/"), True, OPERATION_SECONDS, "The run is stopped.")


def _address(client: Client, name: str, cluster: str, namespace: str) -> str:
    return f"services/{client.service(name, cluster, namespace)['id']}/runs/"


def _history(client: Client, runs: str, cron: str) -> Any:
    history = client.get(runs, command=cron)
    names = [one["name"] for one in history.get("commands", ())]
    if cron and cron not in names and not history["runs"]:
        raise CliError(
            f"There is no scheduled command {cron}", f"It has: {', '.join(names) or 'none'}.", errors.NOT_FOUND
        )
    return history


def _run_address(client: Client, runs: str, name: str, number: int | None, cron: str) -> str:
    number = number or next((run["number"] for run in _history(client, runs, cron)["runs"]), None)
    if number is None:
        way = f"Start one: anywhere runs start {name}{output.here()}{cron and f' --cron {cron}'}"
        raise CliError(f"{cron or name} has no runs", way, errors.NOT_FOUND)
    return f"{runs}{number}/"


def _row(run: dict[str, Any], has_commands: bool) -> tuple[Any, ...]:
    end = times.moment(run["finished_at"]) if run["finished_at"] else datetime.now(UTC)
    return (
        run["number"], *([run["command"]] if has_commands else []), run["state"], times.local(run["started_at"]),
        output.duration(end - times.moment(run["started_at"])), run["requested_by"] or run["trigger"],
        run["message"] or run["reason"],
    )  # fmt: skip


def _follow(client: Client, address: str, seconds: float) -> int:
    until, before = time.monotonic() + seconds, None
    while True:
        run = client.get(address)
        if not output.options.json:
            _print_news(run, before)
        if run["finished_at"]:
            break
        if time.monotonic() > until:
            raise CliError("Stopped waiting", f"Run {run['number']} continues.", TIMED_OUT)
        before = run
        time.sleep(POLL_SECONDS)
    if output.options.json:
        output.document(run)
    return DONE if run["state"] == "succeeded" else FAILED


def _print_news(run: dict[str, Any], before: dict[str, Any] | None) -> None:
    """Print the lines that are new, and on standard error the run's state if it has changed."""
    printed = {tuple(line.values()) for line in before["log"]} if before else set()
    lines = [line for line in run["log"] if tuple(line.values()) not in printed]
    if run["is_log_cut"] and len(lines) == len(run["log"]):
        output.err.print("Some lines are omitted. While the pods exist, `anywhere logs` has them.")
    output.file("".join(f"{line['pod'].removeprefix(run['name'] + '-')} {line['text']}\n" for line in lines))
    if before is None or _status(before) != _status(run):
        output.err.print(_status(run), soft_wrap=True)


def _status(run: dict[str, Any]) -> str:
    return " ".join(filter(None, (f"Run {run['number']}: {run['state']}.", run["message"], run["problem"])))
