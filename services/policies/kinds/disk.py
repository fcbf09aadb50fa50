"""Disk growth: a volume that fills up is expanded by a quarter, up to a limit."""

from __future__ import annotations

import math
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from rest_framework import serializers

from anywhere.lib import quantities
from anywhere.lib.api.serializers import In
from anywhere.operations.models import Operation
from catalog.rules.values import find, put
from services.core.models import Service
from services.core.selectors.effective_values import merged_values
from services.core.selectors.service_details import claims_of
from services.metrics.rules import shared_disks
from services.policies import errors
from services.policies.actions.overrides import request_override
from services.policies.kinds import components, signals
from services.policies.registry import Decision, PolicyKind, Situation, Spec, register

GROWTH, GIB = 1.25, 2**30
BETWEEN = timedelta(hours=6)  # cloud disks refuse to be expanded more often
NEAR = 15  # percentage points below the threshold, from which a volume is measured often
OFTEN, SELDOM = 180, 900  # seconds
AT_LIMIT = "It has reached its limit."
SHARED = "It shares the node's disk, so expanding it would not help."
NOT_EXPANDABLE = "Its storage class does not allow expansion."
Claim = Mapping[str, Any]


class DiskIn(In):
    """The spec of disk growth."""

    path = serializers.CharField(max_length=300, allow_blank=True, default="")
    limit = serializers.RegexField(r"^[1-9][0-9]{0,5}[GT]i\Z", error_messages={"invalid": "Enter a size like 100Gi."})
    percent = serializers.IntegerField(min_value=50, max_value=95, default=85)


@register
class DiskGrowth(PolicyKind):
    """Expands the volumes whose size one value sets, when the fullest of them passes the threshold."""

    name, title, spec = "disk", "Storage autoscaling", DiskIn

    def describe(self, service: Service, spec: Spec) -> str:
        """Return, for example, "Grow persistence.size by a quarter at 85 % full, up to 100Gi"."""
        return f"Expand {spec['path']} by 25 % at {spec['percent']} % full, up to {spec['limit']}"

    def check(self, service: Service, spec: Spec) -> Spec:
        """Return the spec with the path of its value."""
        sizes = _sizes(service)
        path = spec["path"] or next(iter(sizes), "")
        if path not in sizes:
            raise errors.unknown_volume(service.name, sizes)
        if not _is_expandable(service, _claims(service, path)):
            raise errors.invalid("path", NOT_EXPANDABLE)
        if quantities.number(spec["limit"]) <= quantities.number(sizes[path]):
            raise errors.limit_too_low(sizes[path])
        return {**spec, "path": path}

    def key(self, spec: Spec) -> str:
        """Return the path."""
        return str(spec["path"])

    def options(self, service: Service) -> Mapping[str, Any] | None:
        """Return the values that size its volumes."""
        volumes = [{"path": path, "size": size} for path, size in _sizes(service).items()]
        return {"volumes": volumes} if volumes else None

    def decide(self, situation: Situation) -> Decision:
        """Return the expansion that is due, or how full the volumes are."""
        service, spec = situation.service, situation.policy.spec
        claims = _claims(service, spec["path"])
        fills = signals.fills(situation, [claim["name"] for claim in claims]) if claims else {}
        sizes = {name: size for name, (_, size) in fills.items()}
        if shared_disks.shared(claims, sizes, service.cluster.inventory):
            return Decision(situation.next_tick(SELDOM), SHARED)
        percents = [100 * used / size for used, size in fills.values() if size]
        if not percents:
            return Decision(situation.next_tick(SELDOM), signals.NO_DATA)
        full = f"{math.floor(max(percents))} % full."
        later = situation.next_tick(OFTEN if max(percents) >= spec["percent"] - NEAR else SELDOM)
        return _grow(situation, claims, full, later) if max(percents) >= spec["percent"] else Decision(later, full)


def _sizes(service: Service) -> dict[str, str]:
    values = merged_values(service)
    paths = [one["path"] for one in service.version.definition.get("volumes") or []]
    return {path: str(find(values, path)) for path in paths if _claims(service, path) and find(values, path)}


def _claims(service: Service, path: str) -> list[Claim]:
    entries = [one for one in service.version.definition.get("volumes") or [] if one["path"] == path]
    return [claim for entry in entries for claim in claims_of(service, entry)]


def _is_expandable(service: Service, claims: list[Claim]) -> bool:
    classes = (service.cluster.inventory or {}).get("storage_classes") or []
    fixed = {one["name"] for one in classes if one.get("expandable") is False}
    return not any(claim.get("storage_class") in fixed for claim in claims)


def _grow(situation: Situation, claims: list[Claim], full: str, later: datetime) -> Decision:
    policy, service, now, path = situation.policy, situation.service, situation.now, situation.policy.spec["path"]
    size = max(quantities.number(claim["size"] or None) for claim in claims)  # a removed node's claim stays smaller
    desired = quantities.number(find(merged_values(service), path))
    limit, grown_at = quantities.number(policy.spec["limit"]), policy.memory.get("grown_at")
    goal = min(math.ceil(size * GROWTH / GIB) * GIB, int(limit))
    obstacles = (
        components.why_wait(service),
        not _is_expandable(service, claims) and NOT_EXPANDABLE,
        desired > size and service.applied_generation >= service.generation and "It is being expanded.",
        (goal <= size or goal < desired) and AT_LIMIT,
        grown_at and now < datetime.fromisoformat(grown_at) + BETWEEN and "It is expanded at most once in 6 hours.",
    )
    if obstacle := next(filter(None, obstacles), ""):
        return Decision(later, f"{full} {obstacle}")

    def request(locked: Service) -> Operation:
        text = quantities.of_bytes(goal)
        body = {"merge": True, "values": put({}, path, text)}
        return request_override(locked, policy, path, body, "change", f"Change {path} to {text} automatically")

    return Decision(later, full, f"A volume is {full}", request, memory={"grown_at": now.isoformat()})
