"""What a cluster's facts say against a new release: its IP family, security model, DNS domain and mirror. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.clusters.rules.findings import Finding
from anywhere.kubernetes import kinds
from anywhere.kubernetes.objects import is_hook, mappings_at, text_at
from services.core.rules.checks import demands, preflight_findings
from services.core.rules.values.cluster_layer import ClusterFacts
from services.core.rules.values.conditions import in_force

Object = Mapping[str, Any]
_KINDS = {"ipv6": "a cluster with IPv6", "openshift": "OpenShift"}


def findings(definition: Object, values: Object, objects: Sequence[Object], facts: ClusterFacts) -> list[Finding]:
    """Return the findings for a package's merged values and rendered objects; `facts` also have `ipv6`."""
    found = [
        preflight_findings.unsupported_cluster(_KINDS[entry["cluster"]], entry["text"], entry.get("fix", ""))
        for entry in in_force(definition.get("requires", {}).get("unsupported"), values)
        if facts.get(entry["cluster"])
    ]
    if facts.get("ipv6") and not found:
        found.append(preflight_findings.ipv6_services())
    given, domain = text_at(values, "clusterDomain"), facts.get("dns_domain")
    if given and domain and given != domain:
        found.append(preflight_findings.other_dns_domain(given, domain))
    if (mirror := facts.get("image_mirror")) and (images := _outside(mirror, objects, values)):
        found.append(preflight_findings.images_not_mirrored(images, mirror))
    if facts.get("selinux") and (workloads := [demands.name_of(obj) for obj in objects if _lacks_level(obj)]):
        found.append(preflight_findings.selinux_level_missing(workloads))
    return found


def _outside(mirror: str, objects: Sequence[Object], values: Object) -> list[str]:
    """Return the images that are neither in the mirror nor built by the portal."""
    pods = [kinds.pod_spec(obj) or {} for obj in objects]
    containers = [one for pod in pods for key in ("initContainers", "containers") for one in mappings_at(pod, key)]
    images = {text_at(container, "image") for container in containers} - {"", text_at(values, "built", "image")}
    return sorted(image for image in images if not image.startswith(f"{mirror}/"))


def _lacks_level(obj: Object) -> bool:
    pod = kinds.pod_spec(obj) or {}
    has_claim = any("persistentVolumeClaim" in volume for volume in mappings_at(pod, "volumes"))
    if is_hook(obj) or not (has_claim or mappings_at(obj, "spec", "volumeClaimTemplates")):
        return False
    holders = (pod, *mappings_at(pod, "containers"))
    return not any(text_at(holder, "securityContext", "seLinuxOptions", "level") for holder in holders)
