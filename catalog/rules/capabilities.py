"""What "managed" means for an engine, and how much of it a package declares.

An engine is a package that declares `conformance`. Its `unmanaged` gives the reason for each capability that it lacks.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from catalog.rules.management import management_of
from catalog.rules.values import find, holds, overlay

CAPABILITIES = {  # title and meaning, by the key in `unmanaged`
    "tls": ("TLS", "Certificates are generated and renewed."),
    "users": ("Users", "You create users, change their access and delete them."),
    "bindingLogins": ("Login per binding", "Each bound service has its own login, which ends with the binding."),
    "rotation": ("Rotation", "A password is replaced while clients keep working."),
    "backups": ("Backups", "On a schedule and on demand, once there is a storage for them."),
    "comparedRestore": ("Compared restore", "A backup records what it holds, and a drill fails when less arrives."),
    "failover": ("Failover", "Other servers take over from a lost one."),
    "rebuild": ("Rebuild", "In every plan with failover, a member that lost its volume is rebuilt from the others."),
    "growth": ("Bigger plans", "A service can change from each plan to every later one."),
    "upkeep": ("Upkeep", "Recurring maintenance runs on a schedule, and alerts when it is overdue."),
    "alerts": ("Alerts", "When it is unhealthy and, on a cluster with monitoring, by the package's own rules."),
}
NO_REASON = "The package declares none."
HOLDS = "Holds at least: "  # what an export prints before its count


@dataclass(frozen=True)
class Capability:
    """`detail` says what the package does, or why it does not."""

    name: str
    title: str
    is_managed: bool
    detail: str


def capabilities_of(
    definition: Mapping[str, Any], values: Mapping[str, Any], plans: Sequence[Mapping[str, Any]]
) -> list[Capability]:
    """Return every capability for an engine, and none for another package; `values` are its defaults."""
    if "conformance" not in definition:
        return []
    management = management_of(definition, values, plans)
    with_failover = [plan for plan in plans if plan["name"] in management.failover_plans]
    exports = [entry["hooks"] for entry in definition.get("volumeBackups", ()) if "hooks" in entry]
    rebuilt = [_has_rebuild(definition, overlay([values, plan["values"]])) for plan in with_failover]
    is_managed = {
        "tls": find(values, "tls.authority") is not None,
        "users": "users" in definition,
        "bindingLogins": bool(find(definition, "users.forBindings")),
        "rotation": "users" in definition,
        "backups": management.backups == "scheduled",
        "comparedRestore": bool(exports) and all(map(_is_compared, exports)),
        "failover": management.failover == "automatic",
        "rebuild": bool(rebuilt) and all(rebuilt),
        "growth": not management.refused_plan_changes,
        "upkeep": any("upkeep" in procedure for procedure in definition.get("procedures", ())),
        "alerts": management.has_alert_rules,
    }
    capabilities = []
    for name, (title, meaning) in CAPABILITIES.items():
        if not is_managed[name]:
            detail = definition.get("unmanaged", {}).get(name, NO_REASON)
        elif name == "failover":
            detail = f"{meaning} Plans: {', '.join(plan['title'] for plan in with_failover)}."
        else:
            detail = meaning
        capabilities.append(Capability(name, title, is_managed[name], detail))
    return capabilities


def _has_rebuild(definition: Mapping[str, Any], values: Mapping[str, Any]) -> bool:
    return any(holds(entry, values) for entry in definition.get("rebuild", ()))


def _is_compared(hooks: Mapping[str, Any]) -> bool:
    return "count" in hooks and HOLDS in hooks["export"] + hooks.get("text", "")
