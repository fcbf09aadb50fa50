"""Reads `role` of a package for one service's values: which member leads, and how many members writes need. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from catalog.rules.values import find
from services.core.rules.network import connection
from services.core.rules.observing import probes
from services.core.rules.procedures import commands
from services.core.rules.values import conditions

NO_LEADER, NO_WRITES = OUTAGES = ("role.no_leader", "role.no_writes")  # codes of health
TAKEOVER = "takeover"  # the kind of the sightings of a new leader; their reason is one of these:
FAILOVER = "failover"  # the former leader failed
SWITCHOVER = "switchover"  # it was told to stop, or still serves
UNEXPLAINED = "unexplained"
MAJORITY = "majority"
Entry = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Leader:
    """A leader has `name` as the value of its `label`, or else prints it to `command`. `per`: members for each one."""

    name: str
    label: str = ""
    command: tuple[str, ...] = ()
    container: str = ""
    per: int = 0
    pause_seconds: int = 0
    remedy: str = ""


@dataclass(frozen=True, slots=True)
class WriteRule:
    """What writes need of one workload: `needs` members, or all but `spare`. `most` is the size it is scaled to."""

    workload: str
    title: str
    needs: int | str = 1
    spare: int | None = None
    most: int | None = None
    leader: Leader | None = None
    pause_seconds: int = 0
    remedy: str = ""

    def needed(self, wanted: int, joined: int) -> int:
        """Return how many members writes need, of the `wanted` ones of which `joined` have ever served."""
        if self.spare is not None:
            return max(1, joined - self.spare)
        return joined // 2 + 1 if self.needs == MAJORITY else min(int(self.needs), wanted)


@dataclass(frozen=True, slots=True)
class StallProbe:
    """The probe's command, which shows that a stall after the loss of a node has ended early."""

    workload: str
    container: str
    command: tuple[str, ...]


def declared(definition: Entry, values: Entry, release: str) -> tuple[WriteRule, ...]:
    """Return each component's role: its first entry whose condition matches."""
    entries: dict[str, Entry] = {}
    for entry in conditions.in_force(definition.get("role"), values):
        entries.setdefault(entry["component"], entry)
    workloads = {one.component: one for one in commands.workloads(definition, release)}
    nodes = {one["component"]: one for one in definition.get("nodes") or []}
    sizes = {one["component"]: find(values, one["path"]) for one in conditions.scaling(definition, values)}
    found = []
    for component, entry in entries.items():
        if "workload" in entry:
            name = connection.expand(entry["workload"], commands.facts_of(definition, release))
            workloads[component] = commands.Workload(component, name, component)
        if workload := workloads.get(component):  # an earlier version may lack it
            needs, most = entry.get("needs", 1), sizes.get(component)
            role = WriteRule(
                workload.name, component, needs if needs == MAJORITY else _number(needs, values), entry.get("spare"),
                most if isinstance(most, int) else None, _leader(entry, nodes.get(component, {}), values),
                entry.get("pauseSeconds", 0), entry.get("remedy", ""),
            )  # fmt: skip
            found.append(role)
    return tuple(found)


def lacks_failover(definition: Entry, values: Entry) -> bool:
    """Return whether the package declares that with these values no member takes over from a lost one."""
    entries = conditions.in_force(definition.get("failover"), values)
    return next((entry["mode"] == "none" for entry in entries), False)


def stall_probe(
    definition: Entry, values: Entry, release: str, namespace: str, rules: tuple[WriteRule, ...]
) -> StallProbe | None:
    """Return the package's probe if it is a command that needs no longer than the longest stall."""
    entry, longest = probes.declared(definition, values) or {}, max((one.pause_seconds for one in rules), default=0)
    if "command" not in entry or entry.get("timeoutSeconds", probes.SECONDS) > longest:
        return None
    place = commands.CommandContext(release, namespace, commands.workloads(definition, release))
    workload = place.workload_of(entry.get("component", ""))
    command = tuple(probes.command_of(entry, release, namespace, values))
    return StallProbe(workload.name, entry.get("container", workload.container), command)


def _leader(entry: Entry, node: Entry, values: Entry) -> Leader | None:
    given, command = entry.get("leader"), node.get("role", {}).get("command", ())
    if not given or not (command or "label" in given):
        return None
    return Leader(
        given["is"], given.get("label", ""), () if "label" in given else tuple(command), node.get("container", ""),
        _number(given.get("per", 0), values), given.get("pauseSeconds", 0), given.get("remedy", ""),
    )  # fmt: skip


def _number(given: int | Entry, values: Entry) -> int:
    if isinstance(given, int):
        return given
    value = find(values, given["path"])
    return max(1, (value if isinstance(value, int) else 0) + int(given.get("plus", 0)))
