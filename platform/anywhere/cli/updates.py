"""The command that configures a service's updates."""

from __future__ import annotations

import re
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli import errors, output
from anywhere.cli.auth import connected
from anywhere.cli.completion import ClusterOfService, Namespace, ServiceName

DAYS = "mon|tue|wed|thu|fri|sat|sun"
WINDOW = re.compile(rf"((?:{DAYS})(?:,(?:{DAYS}))*) (\d\d:\d\d)-(\d\d:\d\d) (\S+)")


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
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Choose whether versions that are rolled out are installed automatically. Without an option, show the setting."""
    hours = window_of(window) if window else None
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/updates/"
    if automatic is None and window is None:
        found = client.get(address)
    elif automatic and window is None:
        found = client.edit("POST", address, lambda now: {"automatic": True, "window": now["window"]})
    else:
        found = client.save("POST", address, {"automatic": automatic is not False, "window": hours})
    if output.options.json:
        output.document(found)
        return
    output.out.print(Text(f"{name}: {_updates_text(found)}"), soft_wrap=True)
    if last := found["last"]:
        cause = f": {last['cause']}" if last["cause"] else ""
        output.out.print(Text(f"Version {last['version']}: {last['state']}{cause}"), soft_wrap=True)


def _updates_text(found: dict[str, Any]) -> str:
    if not found["automatic"]:
        return "You are notified of updates; nothing is installed automatically."
    hours = found["window"]
    when = f" on {', '.join(hours['days'])} {hours['from']}-{hours['to']} {hours['time_zone']}" if hours else ""
    problem = f" {found['problem']}" if found["problem"] else ""
    return f"Updates are installed automatically{when}, as {found['allowed_by'] or 'nobody'}.{problem}"
