"""A rolling restart: which workloads take part, in which order, and the annotation that triggers it. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from anywhere.kubernetes.kinds import pod_count, pod_template
from anywhere.kubernetes.objects import mapping_at, value_at

Object = Mapping[str, Any]
KUBECTL_ANNOTATION = "kubectl.kubernetes.io/restartedAt"
OWN_ANNOTATION = "anywhere/restartedAt"  # for charts that set kubectl's annotation, which Helm would revert


def template_annotations(workload: Object) -> Mapping[str, str]:
    """Return the annotations of a workload's pod template."""
    return mapping_at(pod_template(workload), "metadata", "annotations")


def annotation_for(rendered: Object) -> str:
    """Return the annotation that restarts a workload and that its chart does not set."""
    return OWN_ANNOTATION if KUBECTL_ANNOTATION in template_annotations(rendered) else KUBECTL_ANNOTATION


def template_patch(annotations: Mapping[str, str]) -> dict[str, Any]:
    """Return the part of a workload that sets annotations of its pod template."""
    return {"spec": {"template": {"metadata": {"annotations": dict(annotations)}}}}


def annotations_to_keep(live: Object, rendered: Object) -> dict[str, str]:
    """Return the annotations left by earlier restarts; removing them would restart the pods again."""
    found, of_chart = template_annotations(live), template_annotations(rendered)
    return {key: found[key] for key in (KUBECTL_ANNOTATION, OWN_ANNOTATION) if key in found and key not in of_chart}


def reason_to_skip(workload: Object) -> str:
    """Return why a workload cannot be restarted, "" when it can."""
    if value_at(workload, "spec", "paused"):
        return "its rollout is paused"
    return "it is scaled to 0" if pod_count(workload) == 0 else ""


def remaining_pods(pods: Sequence[Object], old_uids: Collection[str]) -> list[Object]:
    """Return the pods from before the restart that are not being deleted, the highest ordinal first."""
    found = [p for p in pods if p["metadata"]["uid"] in old_uids and not p["metadata"].get("deletionTimestamp")]
    return sorted(found, key=lambda pod: (len(pod["metadata"]["name"]), pod["metadata"]["name"]), reverse=True)


def rolls_past_broken_pods(workload: Mapping[str, Any]) -> bool:
    """Return whether the controller may remove a ready pod while another is not ready, which can break the quorum."""
    return (workload.get("spec") or {}).get("podManagementPolicy") == "Parallel" and pod_count(workload) != 1
