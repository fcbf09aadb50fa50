"""`anywhere timeline`: what happened to a service, in order of time."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import length, local, moment
from anywhere.lib.times import format_time, require_time

SEVERITIES = {"critical": "red", "warning": "yellow"}


class EntryKind(StrEnum):
    """What an entry is about."""

    HEALTH = "health"
    OPERATION = "operation"
    ALERT = "alert"
    FAILOVER = "failover"
    EVENT = "event"
    RESTART = "restart"
    LOG = "log"


def timeline(
    name: ServiceName,
    since: Annotated[str, typer.Option(help="Start time: 2h, 7d, or 2030-01-31T08:00 in local time.")] = "24h",
    until: Annotated[str, typer.Option(help="End time, in the same formats; now by default.")] = "",
    kind: Annotated[
        list[EntryKind] | None,
        typer.Option(help="Only this kind. Repeatable. `log` has log errors and OOM kills."),
    ] = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Show what happened to a service, oldest first: health, operations, alerts, failovers, events, restarts."""
    now = datetime.now(UTC)
    span = {
        "from": format_time(_moment(since, now), numeric_offset=True),
        "to": format_time(_moment(until, now), numeric_offset=True) if until else "",
    }
    client = connected()
    service = client.service(name, cluster, namespace)
    answer = client.get(f"services/{service['id']}/timeline/", **span, kind=[str(one) for one in kind or EntryKind])
    if output.options.json:
        output.document(answer)
        return
    rows = [
        (local(one["at"], "%Y-%m-%d %H:%M:%S"), _duration(one), one["kind"],
         Text(one["title"], SEVERITIES.get(one["severity"], "")), _remark(one))
        for one in reversed(answer["entries"])
    ]  # fmt: skip
    output.table(
        (f"TIME ({now.astimezone():%Z})", "DURATION", "KIND", "EVENT", ""), rows, "Nothing happened in this time range."
    )
    if answer["cut"]:
        output.err.print(
            f"Only the newest entries are shown for: {', '.join(answer['cut'])}. Choose a shorter time range."
        )
    if answer["logs"]:
        output.err.print(answer["logs"]["detail"])


def _moment(text: str, now: datetime) -> datetime:
    ago = length(text)
    return moment(text) if ago is None else now - ago


def _duration(entry: dict[str, Any]) -> str:
    """Return an entry's duration; "" for an instantaneous or ongoing entry."""
    if entry["until"] is None:
        return ""
    begin, end = require_time(entry["at"]), require_time(entry["until"])
    return output.duration(end - begin) if end - begin >= timedelta(seconds=1) else ""


def _remark(entry: dict[str, Any]) -> str:
    count = f"{entry['count']} times" if entry["count"] > 1 and entry["kind"] != "log" else ""
    by = f"by {entry['by']}" if entry["by"] else ""
    return " · ".join(filter(None, (count, ", ".join(entry["objects"]), by, entry["detail"])))
