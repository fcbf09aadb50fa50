"""The command that configures a service's updates."""

from __future__ import annotations

import re
from enum import StrEnum
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output, times
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected

DAYS = "mon|tue|wed|thu|fri|sat|sun"
WINDOW = re.compile(rf"((?:{DAYS})(?:,(?:{DAYS}))*) (\d\d:\d\d)-(\d\d:\d\d) (\S+)")


class Level(StrEnum):
    """Which updates are installed automatically."""

    OFF = "off"
    PATCH = "patch"
    MINOR = "minor"
    ROLLOUTS = "rollouts"


WHICH = {"patch": "Patch updates", "minor": "Minor and patch updates", "rollouts": "Versions that are rolled out"}


def window_of(text: str) -> dict[str, Any]:
    """Parse a time window such as "sat,sun 02:00-05:00 Europe/Berlin"."""
    given = WINDOW.fullmatch(text)
    if given is None:
        raise errors.no_window(text)
    return {"days": given[1].split(","), "from": given[2], "to": given[3], "time_zone": given[4]}


def updates(
    name: ServiceName,
    automatic: Annotated[
        bool | None, typer.Option("--automatic/--tell", help="Install updates automatically, or only notify.")
    ] = None,
    window: Annotated[
        str | None,
        typer.Option(help='Only in these hours, such as "sat,sun 02:00-05:00 Europe/Berlin". Empty: at any time.'),
    ] = None,
    level: Annotated[
        Level | None, typer.Option(help="Install patch or minor versions, those that are rolled out, or none.")
    ] = None,
    watch: Annotated[str, typer.Option(help="How long a patch or minor update is watched; initially 15m.")] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Choose which updates are installed automatically. Without an option, show the setting."""
    hours = window_of(window) if window else None
    given = _level_and_watch(level, watch)
    automatic = False if level == Level.OFF else automatic
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/updates/"
    if automatic is None and window is None and not given:
        found = client.get(address)
    elif automatic is not False and window is None:
        is_on = bool(automatic or level)  # --watch alone switches nothing on
        found = client.edit(
            "POST", address, lambda now: {"automatic": is_on or now["automatic"], "window": now["window"], **given}
        )
    else:
        found = client.save("POST", address, {"automatic": automatic is not False, "window": hours, **given})
    if output.options.json:
        output.document(found)
        return
    for line in (f"{name}: {_updates_text(found)}", *_policy_lines(found), *_last_lines(found["last"])):
        output.out.print(Text(line), soft_wrap=True)


def _level_and_watch(level: Level | None, watch: str) -> dict[str, Any]:
    given: dict[str, Any] = {"level": level.value} if level and level != Level.OFF else {}
    if watch:
        if (length := times.length(watch)) is None:
            raise errors.no_length(watch)
        given["watch_minutes"] = round(length.total_seconds() / 60)
    return given


def _hours_text(hours: dict[str, Any] | None) -> str:
    return f" on {', '.join(hours['days'])} {hours['from']}-{hours['to']} {hours['time_zone']}" if hours else ""


def _managed_text(managed: dict[str, Any]) -> str:
    if managed["needs_approval"]:
        return f"{managed['provider']} manages it. Rollouts skip it, because each update needs approval."
    when = _hours_text(managed["window"])
    return f"{managed['provider']} manages it, and installs the versions that it rolls out{when}."


def _updates_text(found: dict[str, Any]) -> str:
    if not found["automatic"] and found.get("managed"):
        return _managed_text(found["managed"])
    if not found["automatic"]:
        return "You are notified of updates; nothing is installed automatically."
    when = _hours_text(found["window"])
    who = "" if found.get("policy") else f", as {found['allowed_by'] or 'nobody'}"
    problem = f" {found['problem']}" if found["problem"] else ""
    return f"{WHICH[found.get('level') or 'rollouts']} are installed automatically{when}{who}.{problem}"


def _policy_lines(found: dict[str, Any]) -> list[str]:
    if not (policy := found.get("policy")):
        return []
    backup = (
        f"A backup is taken first: {found['backup']}" if found["backup"] else "No backup is taken before an update."
    )
    windows = [f"The next window opens {times.local(at, '%a %Y-%m-%d %H:%M')}." for at in policy["next_runs"]]
    return [backup] if policy["stopped_at"] else [backup, *filter(None, [policy["note"]]), *windows]


def _last_lines(last: dict[str, Any] | None) -> list[str]:
    if last is None:
        return []
    cause = f": {last['cause']}" if last["cause"] else ""
    back = " (rolled back)" if last["rollback"] else ""
    return [
        f"{'Server version' if last.get('of_server') else 'Version'} {last['version']}: {last['state']}{cause}{back}"
    ]
