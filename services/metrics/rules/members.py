"""Identifies a service's pods and volumes, including deleted ones, by the names that its workloads give them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from anywhere.kubernetes.kinds import pod_name_suffix


@dataclass(frozen=True)
class Members:
    """Names of a service's pods, as a regular expression, and of its volume claims. Both are empty when unknown."""

    pods: str
    claims: tuple[str, ...]

    def has_pod(self, name: str) -> bool:
        """Return whether a pod of the namespace is the service's."""
        return bool(self.pods) and re.fullmatch(self.pods, name) is not None


def members_of(objects_seen: Mapping[str, Any]) -> Members:
    """Return the members of a service from its last seen objects."""
    patterns: list[str] = []
    for workload in objects_seen.get("workloads") or []:
        if suffix := pod_name_suffix(workload["kind"]) if workload["name"] else None:
            patterns.append(_plain(workload["name"]) + suffix)
    known = re.compile("|".join(patterns)) if patterns else None
    for workload in objects_seen.get("workloads") or []:
        names = [str(pod["name"]) for pod in workload.get("pods") or []]
        patterns += [_plain(name) for name in names if known is None or not known.fullmatch(name)]
    claims = [str(claim["name"]) for claim in objects_seen.get("claims") or []]
    return Members("|".join(patterns), tuple(claims))


def any_of(names: Sequence[str]) -> str:
    """Return the regular expression that matches exactly these names."""
    return "|".join(_plain(name) for name in names)


def _plain(name: str) -> str:
    """Return a name as a pattern; dots become `[.]` because a backslash would need escaping in PromQL."""
    return name.replace(".", "[.]")
