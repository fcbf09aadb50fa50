"""`anywhere admin status`: the state of the portal itself."""

from __future__ import annotations

from collections import Counter
from typing import Any

from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.errors import DONE, FAILED
from anywhere.cli.lib.measures import format_measure
from anywhere.cli.lib.session import connected

STYLES = {"critical": "red", "warning": "yellow"}


def status() -> int:
    """Show the state of the portal itself, for its administrators; exits with 1 when something is wrong."""
    found = connected().get("status/")
    code = FAILED if found["findings"] else DONE
    if output.options.json:
        output.document(found)
        return code
    for one in found["findings"]:
        output.out.print(Text.assemble((f"✗ {one['title']}", STYLES[one["severity"]]), f"  {one['detail']}"))
        output.out.print(Text(f"  {one['next']}", "dim"))
    if not found["findings"]:
        output.out.print(Text("✓ Everything is running.", "green"))
    output.out.print()
    states = {True: Text("running"), False: Text("missing", "red")}
    rows = [
        (one["name"], one["version"], states[one["is_alive"]], output.age(one["seen_at"])) for one in found["processes"]
    ]
    output.table(("PROCESS", "VERSION", "STATE", "SEEN"), rows, "No process was seen yet.")
    output.out.print()
    for name, text in _facts(found):
        output.out.print(Text(f"{name:<15}{text}"))
    return code


def _facts(found: dict[str, Any]) -> list[tuple[str, str]]:
    queue, database, disk = found["queue"], found["database"], found["disk"]
    periodic = [("Periodic", _waiting(found["periodic"]))] if "periodic" in found else []  # not of an older portal
    clusters = Counter(_state(one) for one in found["clusters"])
    largest = ", ".join(f"{one['name']} {format_measure(one['size'], 'bytes')}" for one in database["tables"][:3])
    return [
        ("Operations", f"{queue['running']} running, {_waiting(queue)}"),
        *periodic,
        ("Clusters", ", ".join(f"{number} {state}" for state, number in clusters.items()) or "none"),
        ("Database", f"{format_measure(database['size'], 'bytes')}; {largest}"),
        ("Connections", f"{database['connections']} of {database['max_connections']}"),
        (
            "Notifications",
            f"{found['notices']['waiting']} waiting, {found['notices']['failing_count']} channels failing",
        ),
        (
            "Disk",
            f"{format_measure(disk['free'], 'bytes')} of {format_measure(disk['size'], 'bytes')} "
            f"free in {disk['path']}",
        ),
    ]


def _waiting(queue: dict[str, Any]) -> str:
    oldest = f", the first for {output.age(queue['oldest_since'])}" if queue["oldest_since"] else ""
    return f"{queue['waiting']} waiting{oldest}"


def _state(cluster: dict[str, Any]) -> str:
    if cluster["is_late"]:
        return "check overdue"
    return {True: "connected", False: "unreachable"}.get(cluster["reachable"], "not seen yet")
