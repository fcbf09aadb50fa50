"""`anywhere metrics`: what a service uses now, and its panels as small tables."""

from __future__ import annotations

import shlex
from collections.abc import Callable
from enum import StrEnum
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.errors import DONE, FAILED, NOT_FOUND, CliError
from anywhere.cli.lib.measures import format_measure, sparkline
from anywhere.cli.lib.session import connected

LATE = 3  # how many steps old a value may be and still count as current


class Range(StrEnum):
    """The time range to show, ending now."""

    HOUR = "1h"
    SIX_HOURS = "6h"
    DAY = "24h"
    WEEK = "7d"
    MONTH = "30d"


Panels = Annotated[list[str] | None, typer.Option(help="Show this panel over time, such as cpu. Repeatable.")]
Span = Annotated[Range, typer.Option("--range", help="How much time the panels cover.")]


def metrics(
    name: ServiceName,
    panel: Panels = None,
    range_: Span = Range.HOUR,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> int:
    """Show a service's current usage, or panels over time with each series' latest, lowest and highest value."""
    client = connected()
    service = client.service(name, cluster, namespace)
    answer = client.get(f"services/{service['id']}/metrics/", range=range_.value, panel=panel or [])
    refuse_unknown_panels(panel, answer, lambda: client.get(f"services/{service['id']}/metrics/"))
    code = print_metrics(answer, range_ if panel else None, f"anywhere metrics {name}{output.here()}")
    if not output.options.json and (hint := answer.get("hint")):
        _print_hint(hint, name, cluster, namespace)
    return code


def print_metrics(answer: dict[str, Any], span: Range | None, command: str) -> int:
    """Print the panels over `span`, or without one the current usage; return the exit code."""
    if output.options.json:
        output.document(answer)
        return DONE
    if answer["detail"]:
        output.err.print(Text(answer["detail"]), soft_wrap=True)
    if span is None:
        _print_now(command, answer)
        return DONE
    for one in answer["panels"]:
        _print_panel(one, span.value)
    return DONE if answer["panels"] or answer["state"] == "no_data" else FAILED


def refuse_unknown_panels(panel: list[str] | None, answer: dict[str, Any], read_all: Callable[[], Any]) -> None:
    """Raise CliError, listing the available panels, when a requested panel does not exist."""
    if not panel or answer["state"] not in ("ready", "simulated"):
        return
    found = {one["id"] for one in answer["panels"]}
    if missing := [one for one in panel if one not in found]:
        known = ", ".join(one["id"] for one in read_all()["panels"]) or "none"
        raise CliError("There is no such panel", f"It has no {missing[0]}. It has: {known}.", NOT_FOUND)


def _print_hint(hint: dict[str, str], name: str, cluster: str, namespace: str) -> None:
    output.err.print(Text(hint["detail"]), soft_wrap=True)
    if hint["setting"]:
        place = (["--cluster", cluster] if cluster else []) + (["--namespace", namespace] if namespace else [])
        command = shlex.join(["anywhere", "services", "change", name, *place, "--set", f"{hint['setting']}=true"])
        output.err.print(Text(f"To enable: {command}"), soft_wrap=True)


def _print_now(command: str, answer: dict[str, Any]) -> None:
    now = answer["now"]
    rows = [
        (title, *(format_measure(now[key][part], unit) for part in ("used", "requested", "limit")))
        for title, key, unit in (("CPU", "cpu", "cores"), ("Memory", "memory", "bytes"))
    ]
    rows += [(_volume_name(one), format_measure(one["used"], "bytes"), "", format_measure(one["capacity"], "bytes"))
             for one in now["volumes"]]  # fmt: skip
    rows.append(("Restarts", format_measure(now["restarts"], "count"), "", ""))
    output.table(("RESOURCE", "USED", "REQUESTED", "LIMIT"), rows, "")
    if answer["panels"]:
        output.out.print(f"\nPanels: {', '.join(one['id'] for one in answer['panels'])}", soft_wrap=True)
        output.out.print(f"Show one: {command} --panel {answer['panels'][0]['id']}", soft_wrap=True)


def _volume_name(volume: dict[str, Any]) -> str:
    return f"{volume['name']} (shares the node's disk)" if volume.get("shares_disk") else str(volume["name"])


def _print_panel(panel: dict[str, Any], span: str) -> None:
    output.out.print(Text(panel["title"], "bold"))
    if panel["problem"]:
        output.err.print(Text(panel["problem"], "yellow"), soft_wrap=True)
    rows = []
    for one in panel["series"]:
        known = [value for value in one["values"] if value is not None]
        newest = next((value for value in reversed(one["values"][-LATE:]) if value is not None), None)
        shown = [
            format_measure(value, panel["unit"])
            for value in (newest, min(known, default=None), max(known, default=None))
        ]
        rows.append((one["label"], *shown, "" if one["limit"] else sparkline(one["values"])))
    output.table(("SERIES", "NOW", "MIN", "MAX", f"LAST {span}"), rows, "No data in this time range.")
