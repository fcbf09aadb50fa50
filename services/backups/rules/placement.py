"""Where the pod of a job may run. A new volume is created in the zone or on the node of its first pod."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.kubernetes.objects import mapping_at, mappings_at
from anywhere.lib import pod_resources
from anywhere.lib.quantities import exact
from services.core.rules.network.gateways import selects

Object = dict[str, Any]
GROUP = "anywhere/restores"  # the label of the pods that fill the volumes of one workload's members
_REQUIRED, _PREFERRED = (f"{word}DuringSchedulingIgnoredDuringExecution" for word in ("required", "preferred"))


def nodes_of(pod: Object) -> Object:
    """Return the settings that limit a job to the nodes on which a pod may run."""
    settings = {key: pod["spec"][key] for key in ("tolerations", "nodeSelector") if key in pod["spec"]}
    nodes = mapping_at(pod, "spec", "affinity", "nodeAffinity")
    return {**settings, "affinity": {"nodeAffinity": nodes}} if nodes else settings


def spread_like(pod: Object, group: str) -> Object:
    """Return the settings that also keep the jobs of a group apart, as a pod template keeps its own pods apart."""

    def for_group(term: Mapping[str, Any]) -> Object:
        is_own = selects(dict(mapping_at(term, "labelSelector")), pod)
        return {**term, "labelSelector": {"matchLabels": {GROUP: group}}} if is_own else dict(term)

    settings, apart = nodes_of(pod), mapping_at(pod, "spec", "affinity", "podAntiAffinity")
    if apart:
        preferred = [
            {**one, "podAffinityTerm": for_group(one["podAffinityTerm"])} for one in mappings_at(apart, _PREFERRED)
        ]
        terms = {_REQUIRED: list(map(for_group, mappings_at(apart, _REQUIRED))), _PREFERRED: preferred}
        settings["affinity"] = {**settings.get("affinity", {}), "podAntiAffinity": terms}
    if constraints := mappings_at(pod, "spec", "topologySpreadConstraints"):
        settings["topologySpreadConstraints"] = list(map(for_group, constraints))
    return settings


def room_for(pod: Object, least: Mapping[str, str]) -> Object:
    """Return the resources of a container that needs as much of a node as a whole pod does, or the least amounts."""
    needed = pod_resources.requests(pod["spec"])
    amounts = {**least} | {name: f"{amount:f}" for name, amount in needed.items() if amount > exact(least.get(name, 0))}
    return {"requests": amounts, "limits": amounts}
