"""What "managed" means for an engine, and how much of it a package declares.

An engine is a package that declares `conformance`. Its `unmanaged` says what is missing of a capability, and why.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from catalog.rules.management import management_of
from catalog.rules.values import find, holds, overlay

CAPABILITIES = {  # title and meaning, by the key in `unmanaged`
    "tls": ("TLS", "Clients can connect with certificates that are generated and renewed."),
    "users": ("Users", "You create and delete users, each with a level of access."),
    "bindingLogins": ("Login per binding", "Each web app, job or Spark service that you bind gets its own login."),
    "rotation": ("Password rotation", "A user's password is replaced while the bound services keep working."),
    "backups": ("Backups", "On a schedule and on demand, once backup storage is set up."),
    "comparedRestore": ("Restore validation", "A test restore fails if it finds less data than the backup recorded."),
    "failover": ("Failover", "In plans with several servers, the service fails over when one is lost."),
    "rebuild": ("Rebuild", "In every plan with failover, a member can be rebuilt from the others."),
    "growth": ("Plan upgrades", "A service can change from the smallest plan to larger ones."),
    "upkeep": ("Scheduled maintenance", "Maintenance runs on a schedule, and an alert is sent when it is overdue."),
    "alerts": ("Alerts", "Sent when it is unhealthy and, on a cluster with monitoring, by the package's alert rules."),
}
STATES = YES, PARTLY, NO, NOT_NEEDED = "yes", "partly", "no", "not_needed"
NO_REASON = "The package does not automate this."
HOLDS = "Holds at least: "  # what an export prints before its count


@dataclass(frozen=True)
class Capability:
    """`detail` says what the package does, or why it does not."""

    name: str
    title: str
    state: str
    detail: str


def capabilities_of(
    definition: Mapping[str, Any], values: Mapping[str, Any], plans: Sequence[Mapping[str, Any]]
) -> list[Capability]:
    """Return every capability for an engine, and none for another package; `values` are its defaults."""
    if "conformance" not in definition:
        return []
    management = management_of(definition, values, plans)
    with_failover = [plan for plan in plans if plan["name"] in management.failover_plans]
    backups = [entry for entry in definition.get("volumeBackups", ()) if "unsupported" not in entry]
    rebuilt = [_has_rebuild(definition, overlay([values, plan["values"]])) for plan in with_failover]
    is_declared = {
        "tls": find(values, "tls.authority") is not None,
        "users": "users" in definition,
        "bindingLogins": bool(find(definition, "users.forBindings")),
        "rotation": "users" in definition,
        "backups": management.backups == "scheduled",
        "comparedRestore": bool(backups) and all(_is_compared(entry.get("hooks", {})) for entry in backups),
        "failover": management.failover == "automatic",
        "rebuild": bool(rebuilt) and all(rebuilt),
        "growth": len(management.refused_plan_changes.get(plans[0]["name"], ())) < len(plans) - 1,
        "upkeep": any("upkeep" in procedure for procedure in definition.get("procedures", ())),
        "alerts": management.has_alert_rules,
    }
    details = {name: meaning for name, (_, meaning) in CAPABILITIES.items()}
    details["failover"] = f"Automatic with {', '.join(plan['title'] for plan in with_failover)}."
    limits = definition.get("unmanaged", {})
    return [
        _capability(name, details[name] if is_declared[name] else "", limits.get(name, "")) for name in CAPABILITIES
    ]


def _capability(name: str, declared: str, limit: str) -> Capability:
    title, _ = CAPABILITIES[name]
    if declared:
        return Capability(name, title, PARTLY if limit else YES, f"{declared} {limit}".strip())
    return Capability(name, title, NOT_NEEDED if limit.startswith("Not needed.") else NO, limit or NO_REASON)


def _has_rebuild(definition: Mapping[str, Any], values: Mapping[str, Any]) -> bool:
    return any(holds(entry, values) for entry in definition.get("rebuild", ()))


def _is_compared(hooks: Mapping[str, Any]) -> bool:
    return "count" in hooks and HOLDS in hooks["export"] + hooks.get("text", "")
