"""`anywhere logs`: the logs of a service as plain text."""

from __future__ import annotations

import json
import os
import sys
import zlib
from collections.abc import Iterable
from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output, terminal
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.errors import DONE, INTERRUPTED, CliError
from anywhere.cli.lib.session import connected

COLOURS = ("cyan", "green", "yellow", "blue", "magenta", "bright_cyan", "bright_green", "bright_blue")


def logs(
    name: ServiceName,
    follow: Annotated[bool, typer.Option("--follow", "-f", help="Stream new lines, until Ctrl-C.")] = False,
    since: Annotated[str, typer.Option(help="Start time: 10m, 2h, 1d, or 2026-01-31T12:00:00Z.")] = "",
    pod: Annotated[list[str] | None, typer.Option(help="Filter by pod. Repeatable.")] = None,
    container: Annotated[list[str] | None, typer.Option(help="Filter by container name.")] = None,
    previous: Annotated[bool, typer.Option("--previous", help="Logs of each container's previous run.")] = False,
    grep: Annotated[str, typer.Option(help="Only lines with this text, ignoring case.")] = "",
    level: Annotated[list[str] | None, typer.Option(help="Only error, warning, info or debug.")] = None,
    tail: Annotated[int | None, typer.Option(min=1, help="The number of existing lines to print.")] = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> int:
    """Print the logs of all containers of a service in order of time: the last 1000 lines, or all with --since.

    Each line begins with its pod and container; with --json each is an object. Secrets of the service are masked.
    """
    client = connected()
    parameters = {
        "follow": "true" if follow else "false", "since": since, "pod": pod or [], "container": container or [],
        "previous": "true" if previous else "", "q": grep, "level": level or [], "limit": tail or "",
    }  # fmt: skip
    service = client.service(name, cluster, namespace)
    printed: set[str] = set()
    problem: dict[str, Any] | None = None  # if it is the last event, the reason the stream ended
    is_checked = False
    try:
        for event, data in client.logs(service["id"], **{key: value for key, value in parameters.items() if value}):
            problem = data if event == "problem" else None
            if event == "containers" and not is_checked:
                is_checked = True
                _check_names(data["containers"], pod or [], container or [], waits=follow and not previous)
            if event == "lines":
                _print_remarks(_gaps(data), set())
                _print(data["lines"])
            elif event == "problem" and follow:
                _print_remarks([data["detail"]], printed)
            elif event == "containers":
                _print_remarks(_remarks(data["containers"], follow), printed)
                if previous and not any(one["has_previous"] for one in data["containers"]):
                    _print_remarks([f"No container of {name} was restarted."], printed)
    except BrokenPipeError:  # the reader closed the pipe, as `head` does
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
    except KeyboardInterrupt:
        return INTERRUPTED
    if problem is not None:
        raise errors.of_problem(int(problem.get("status", 500)), problem)
    return DONE


def print_log_page(client: Client, address: str, *, previous: bool) -> None:
    """Print the one page of lines that a provider gets, and why a container has none."""
    page = client.get(address, previous="true" if previous else "")
    _print_remarks(_remarks(page["containers"], follow=False), set())
    if previous and not any(container["has_previous"] for container in page["containers"]):
        output.err.print("No container was restarted.")
    _print(page["lines"])


def _check_names(containers: list[dict[str, Any]], pods: list[str], names: list[str], *, waits: bool) -> None:
    """Raise CliError for an unknown pod or container; only print it when the command waits for new pods."""
    error = _unknown("pod", pods, {one["pod"] for one in containers}) or _unknown(
        "container", names, {one["container"] for one in containers if not pods or one["pod"] in pods}
    )
    if error and not waits:
        raise error
    if error:
        _print_remarks([f"{error.detail} Its logs are shown when it appears."], set())


def _unknown(noun: str, names: list[str], existing: set[str]) -> CliError | None:
    """Return the error for the first unknown name, listing the existing names."""
    hint = f"There are: {', '.join(sorted(existing)) or 'none'}."
    return next((errors.not_found(noun, name, hint) for name in names if name not in existing), None)


def _print(lines: Iterable[dict[str, str]]) -> None:
    if output.options.json:
        shown = [json.dumps(line) for line in lines]
    else:
        shown = [f"{_prefix(line['pod'], line['container'])} {terminal.harmless(line['text'])}" for line in lines]
    sys.stdout.write("".join(f"{line}\n" for line in shown))
    sys.stdout.flush()


def _prefix(pod: str, container: str) -> str:
    """Return a line's pod/container prefix; on a terminal each pod has its own colour."""
    text = f"{pod}/{container}"
    if not output.out.is_terminal or output.out.no_color:
        return text
    return typer.style(text, fg=COLOURS[zlib.crc32(pod.encode()) % len(COLOURS)])


def _gaps(data: dict[str, Any]) -> list[str]:
    found = [f"Lines of {place} may be missing: the node rotated the log." for place in data["gaps"]]
    return [*found, f"{data['skipped']} lines came too fast and were skipped."] if data["skipped"] else found


def _remarks(containers: list[dict[str, Any]], follow: bool) -> list[str]:
    """Return the messages that explain why containers have no logs."""
    if not containers:
        return ["There are no pods yet. Their logs are shown as they come." if follow else "There are no pods."]
    return [f"{one['pod']}/{one['container']}: {one['message']}" for one in containers if one["message"]]


def _print_remarks(remarks: list[str], printed: set[str]) -> None:
    """Print each remark once, on standard error."""
    for remark in remarks:
        if remark not in printed:
            printed.add(remark)
            output.err.print(remark, soft_wrap=True)
