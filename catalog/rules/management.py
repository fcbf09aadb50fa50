"""What a package takes care of, as its definition declares it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import Any

from catalog.rules import guards
from catalog.rules.values import holds, overlay

BACKUP_KINDS = ("scheduled", "on_demand", "procedure", "none")
FAILOVER_MODES = ("automatic", "manual", "none")  # the best first
MAX_COMPARED_PLANS = 20  # each pair is compared for each view of the package


@dataclass(frozen=True)
class Management:
    """`failover` is the best mode that a plan has, and `failover_plans` names the plans that have it."""

    backups: str
    failover: str
    failover_plans: list[str]
    has_alert_rules: bool
    refused_plan_changes: dict[str, list[str]]


def management_of(
    definition: Mapping[str, Any], values: Mapping[str, Any], plans: Sequence[Mapping[str, Any]]
) -> Management:
    """Return what the package manages; `values` are its defaults."""
    merged = {plan["name"]: overlay([values, plan["values"]]) for plan in plans}
    modes = {name: _failover(definition, plan_values) for name, plan_values in merged.items()}
    best = min(modes.values(), key=FAILOVER_MODES.index, default="none")
    return Management(
        backups=_backups(definition),
        failover=best,
        failover_plans=[name for name, mode in modes.items() if mode == best != "none"],
        has_alert_rules="alerts" in (definition.get("monitoring") or {}),
        refused_plan_changes=_refused_changes(definition, merged),
    )


def _refused_changes(definition: Mapping[str, Any], plans: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    """Return, for each plan that has any, the later plans to which a guard refuses the change."""
    refused: dict[str, list[str]] = {}
    refusing = [guard for guard in definition.get("guards") or [] if not guard.get("overridesPlans")]
    for earlier, later in combinations(list(plans)[:MAX_COMPARED_PLANS], 2):
        if guards.refusals(refusing, plans[earlier], plans[later]):
            refused.setdefault(earlier, []).append(later)
    return refused


def _backups(definition: Mapping[str, Any]) -> str:
    has_volumes = definition.get("volumes") or definition.get("requires", {}).get("storage")
    if has_volumes and any("unsupported" not in entry for entry in definition.get("volumeBackups") or [{}]):
        return "scheduled"  # by the portal
    if declared := definition.get("backups"):
        return "scheduled" if "schedule" in declared else "on_demand"
    return "procedure" if any(entry["name"] == "backup" for entry in definition.get("procedures") or []) else "none"


def _failover(definition: Mapping[str, Any], values: Mapping[str, Any]) -> str:
    return next((str(entry["mode"]) for entry in definition.get("failover") or [] if holds(entry, values)), "none")
