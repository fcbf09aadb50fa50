"""Whether a set of rendered objects fits a cluster, and if not, why and what to do. Pure."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from anywhere.clusters.rules.findings import Finding
from anywhere.clusters.rules.grants import Permission
from anywhere.lib import quantities
from services.core.rules.checks import admission, demands, preflight_findings, schedules
from services.core.rules.checks.admission import DryRunResult
from services.core.rules.checks.quota import QuotaItem, shortages

Object = Mapping[str, Any]
ROUNDING = 1e-6  # fractions of a core do not add up exactly
# Codes of findings caused by something missing from the cluster's inventory.
BY_INVENTORY = frozenset(
    f"preflight.{name}"
    for name in (
        "version", "storage_class_missing", "no_default_storage_class", "no_storage", "ingress_class_missing",
        "no_ingress", "no_room", "pod_too_large", "architecture",
    )
)  # fmt: skip


@dataclass(frozen=True)
class Facts:
    """What is known about a cluster and the namespace, from the inventory and from live requests.

    `inventory` is the cluster's inventory document (None: never read); `answers` the dry-run result of each object;
    `quotas` the namespace's raw ResourceQuota objects; `unbound` the referenced Secrets of other services that do not
    exist. `namespace_refusal` says why a missing namespace cannot be created; `pod_security` is the level a new
    namespace will enforce, if the dry runs could not test it.
    """

    inventory: Mapping[str, Any] | None
    answers: Sequence[DryRunResult] = ()
    quotas: Sequence[Object] = ()
    may_see_pods: bool = True
    namespace_exists: bool = False
    namespace_terminating: bool = False
    namespace_refusal: str = ""
    pod_security: str | None = None
    name_taken_by: str = ""
    only_namespace: str = ""
    namespace: str = ""
    release: str = ""
    unbound: Sequence[str] = ()
    brought: frozenset[tuple[str, str]] = frozenset()  # (apiVersion, kind) defined by services installed with it
    denied: Sequence[Permission] = ()  # missing permissions for the chart's lookups and the CRDs in crds/


def verdict(findings: Sequence[Finding]) -> str:
    """Return "no" when there is an error, "risk" when there is a warning, else "fits"."""
    levels = {finding.level for finding in findings}
    return "no" if "error" in levels else "risk" if "warning" in levels else "fits"


def as_documents(findings: Sequence[Finding]) -> list[dict[str, Any]]:
    """Return the findings as JSON, worst first."""
    order = ["error", "warning", "note"]
    return [finding.as_dict() for finding in sorted(findings, key=lambda f: order.index(f.level))]


def assess(
    objects: Sequence[Object], facts: Facts, requires: Mapping[str, Any], upgrade: bool = False
) -> list[Finding]:
    """Return the findings for installing the objects or, with `upgrade`, for upgrading to them."""
    found = _names(facts, upgrade)
    found += [preflight_findings.binding_missing(secret, facts.namespace) for secret in facts.unbound]
    if not facts.may_see_pods:
        found.append(preflight_findings.permissions_missing("list pods"))
    found += _answers(replace(facts, brought=facts.brought | demands.defined_kinds(objects).keys()), upgrade)
    if all(finding.code != "preflight.invalid" for finding in found):
        found += schedules.findings(objects)
    if facts.inventory is None:
        found.append(preflight_findings.inventory_missing())
        return found
    needs = demands.from_objects(objects)
    found += _version(facts, requires)
    found += _architectures(needs, facts.inventory)
    found += _storage(needs, facts) + network_findings(needs, facts.inventory)
    if not upgrade:
        found += _capacity(needs, facts)
    return found


@dataclass(frozen=True)
class Part:
    """One of several services that are to be installed side by side in one namespace."""

    title: str
    objects: Sequence[Object]
    requires: Mapping[str, Any]
    name_taken_by: str = ""
    answers: Sequence[DryRunResult] = ()
    release: str = ""


def assess_together(parts: Sequence[Part], facts: Facts) -> list[Finding]:
    """Return the findings for installing all parts: those of each part, then those of their combined demands."""
    titles_by_finding: dict[Finding, list[str]] = {}
    facts = replace(facts, brought=frozenset(demands.defined_kinds(obj for part in parts for obj in part.objects)))
    for part in parts:
        its = replace(facts, name_taken_by=part.name_taken_by, answers=part.answers, release=part.release)
        for finding in assess(part.objects, its, part.requires):
            titles_by_finding.setdefault(finding, []).append(part.title)
    found = [
        finding if len(titles) == len(parts) else replace(finding, title=f"{', '.join(titles)}: {finding.title}")
        for finding, titles in titles_by_finding.items()
    ]
    codes = {finding.code for finding in titles_by_finding}
    if facts.inventory is not None and not codes & {"preflight.no_room", "preflight.pod_too_large"}:
        found += _capacity(demands.from_objects([obj for part in parts for obj in part.objects]), facts)
    if "preflight.quota" not in codes:
        found += shortages(facts.quotas, _items([answer for part in parts for answer in part.answers])).values()
    return found


def _answers(facts: Facts, upgrade: bool) -> list[Finding]:
    """Return the findings from the API server's dry runs.

    A new namespace has no quota or limits, so those of the stand-in namespace are ignored. On an upgrade, old pods free
    capacity for the new ones, and immutable fields are left to the apply, which can offer remedies.
    """
    ignored: set[str] = set()
    found: list[Finding] = []
    if upgrade:
        ignored = {"preflight.quota", "preflight.invalid"}
        found = admission.findings(filter(_is_schedule_refused, facts.answers))
    elif not facts.namespace_exists:
        ignored = {"preflight.quota", "preflight.limit_range"}
    else:
        lacking = shortages(facts.quotas, _items(facts.answers))
        found = list(lacking.values())
        ignored = {"preflight.quota"} if lacking else set()
    if facts.pod_security is not None:
        ignored.add("preflight.pod_security")
        if facts.pod_security:
            found.append(preflight_findings.pod_security_of_new_namespaces(facts.pod_security, facts.namespace))
    if not upgrade:
        found += admission.foreign(facts.answers, facts.release, facts.namespace)
    return found + admission.findings(facts.answers, ignored, facts.brought, facts.denied)


def _is_schedule_refused(answer: DryRunResult) -> bool:
    is_invalid = (answer.resource, answer.code) == ("cronjobs.batch", "cluster.invalid")
    return is_invalid and any(field in answer.detail for field in ("spec.schedule", "spec.timeZone"))


def _items(answers: Sequence[DryRunResult]) -> list[QuotaItem]:
    """Return the new, non-transient objects that count towards quotas; a Deployment also creates a ReplicaSet."""
    new = [answer for answer in answers if not answer.is_there and not answer.question.is_transient]
    found = [QuotaItem(one.resource, one.stored or one.question.obj, one.question.count) for one in new]
    return found + [QuotaItem("replicasets.apps", {}) for one in new if one.resource == "deployments.apps"]


def _names(facts: Facts, upgrade: bool) -> list[Finding]:
    found = []
    if facts.name_taken_by and not upgrade:
        found.append(preflight_findings.name_taken(facts.name_taken_by))
    if facts.namespace_terminating:
        found.append(preflight_findings.namespace_terminating(facts.namespace))
    if facts.only_namespace and facts.namespace != facts.only_namespace:
        found.append(preflight_findings.namespace_not_allowed(facts.only_namespace))
    elif not facts.namespace_exists and facts.namespace_refusal:
        found.append(preflight_findings.namespace_missing(facts.namespace, facts.namespace_refusal))
    return found


def _version(facts: Facts, requires: Mapping[str, Any]) -> list[Finding]:
    wanted = str(requires.get("kubernetes") or "")
    minimum = tuple(int(p) for p in wanted.lstrip(">=~^v ").split("-")[0].split(".")[:2] if p.isdigit())
    seen = str((facts.inventory or {}).get("version") or "").lstrip("v").split(".")
    have = tuple(int("".join(c for c in p if c.isdigit()) or 0) for p in seen[:2])
    if wanted.startswith(">=") and len(minimum) == 2 and len(have) == 2 and have < minimum:
        return [preflight_findings.old_kubernetes(".".join(seen[:2]), ".".join(map(str, minimum)))]
    return []


def _architectures(needs: demands.Demands, inventory: Mapping[str, Any]) -> list[Finding]:
    present = {str(node.get("architecture") or "") for node in inventory.get("nodes") or []}
    if not present or "" in present:
        return []
    return [
        preflight_findings.architecture_missing(pod.name, sorted(pod.architectures), sorted(present))
        for pod in needs.pods
        if pod.count and pod.architectures and not pod.architectures & present
    ][:1]


def _storage(needs: demands.Demands, facts: Facts) -> list[Finding]:
    classes = {c["name"]: c for c in (facts.inventory or {}).get("storage_classes") or []}
    if not needs.claims:
        return []
    found = []
    for wanted in sorted({name for _, name, _ in needs.claims if name}):
        if classes and wanted not in classes:
            found.append(preflight_findings.storage_class_missing(wanted, sorted(classes)))
    has_default = any(c.get("is_default") for c in classes.values())
    if any(name is None for _, name, _ in needs.claims) and not has_default:
        if classes:
            found.append(preflight_findings.default_storage_class_missing(sorted(classes)))
        elif (facts.inventory or {}).get("storage_classes") is not None:
            found.append(preflight_findings.storage_missing())
    return found


def network_findings(needs: demands.Demands, inventory: Mapping[str, Any]) -> list[Finding]:
    """Return findings for what the cluster lacks to serve the Ingresses and load balancers."""
    classes = {c["name"]: c for c in inventory.get("ingress_classes") or []}
    found = []
    for wanted in needs.ingress_classes if inventory.get("ingress_classes") is not None else ():
        if wanted and wanted not in classes:
            found.append(preflight_findings.ingress_class_missing(wanted, sorted(classes)))
        elif not classes:
            found.append(preflight_findings.ingress_controller_missing())
    if needs.load_balancers and (inventory.get("load_balancer") or {}).get("supported") is False:
        found.append(preflight_findings.load_balancer_missing(str(inventory["load_balancer"].get("evidence") or "")))
    return found


def added_capacity(before: Sequence[Object], after: Sequence[Object], facts: Facts) -> list[Finding]:
    """Return a finding if the nodes cannot take what a change adds, wherever its present pods run."""
    old, new = demands.from_objects(before), demands.from_objects(after)
    nodes = _usable_nodes(facts, with_tainted=demands.has_own_tolerations(after))
    added = {key: max(new.totals[key] - old.totals[key], 0) for key in ("cpu", "memory")}
    free = [{key: max(_free(node, key), 0) + ROUNDING for key in added} for node in nodes]
    left = {key: sum(node[key] for node in free) for key in added}

    def has_gaps(pod: demands.PodDemand) -> bool:
        """Return whether the pods of at least this size have as many gaps, with those that the present pods leave."""
        size = {key: getattr(pod, key) for key in added if getattr(pod, key)}
        needed = sum(one.count for one in new.pods if one.cpu >= pod.cpu and one.memory >= pod.memory)
        freed = sum(one.count * max(math.ceil(getattr(one, key) / size[key]) for key in size) for one in old.pods)
        return bool(needed <= freed + sum(min(node[key] // size[key] for key in size) for node in free))

    sized = (pod for pod in new.pods if pod.cpu or pod.memory)
    if not nodes or (all(added[key] <= left[key] for key in added) and all(map(has_gaps, sized))):
        return []
    return [preflight_findings.capacity_exceeded(f"{_amounts(**added)} more", _amounts(**left), len(nodes))]


def _usable_nodes(facts: Facts, with_tainted: bool = False) -> list[Mapping[str, Any]]:
    nodes = (facts.inventory or {}).get("nodes") or []
    return [node for node in nodes if node.get("ready") and (with_tainted or not node.get("unschedulable"))]


def _capacity(needs: demands.Demands, facts: Facts) -> list[Finding]:
    nodes = _usable_nodes(facts)
    if not nodes or not needs.pods:
        return []
    free = [{k: _free(n, k) for k in ("cpu", "memory", "pods", "gpu")} for n in nodes]
    for pod in needs.pods:
        if pod.count and not any(_fits(pod, node) for node in free):
            return [preflight_findings.pod_too_large(pod.name, _shortages(pod, nodes, free))]
    if _place(needs.pods, free):
        return []
    totals = needs.totals
    left = {k: sum(max(node[k], 0) for node in free) for k in ("cpu", "memory")}
    requested = f"{_amounts(totals['cpu'], totals['memory'])} in {totals['pods']:.0f} pods"
    return [preflight_findings.capacity_exceeded(requested, _amounts(left["cpu"], left["memory"]), len(nodes))]


def _free(node: Mapping[str, Any], resource: str) -> float:
    allocatable = float((node.get("allocatable") or {}).get(resource) or 0)
    return allocatable - float((node.get("requested") or {}).get(resource) or 0)


def _fits(pod: demands.PodDemand, free: Mapping[str, float]) -> bool:
    return pod.cpu <= free["cpu"] and pod.memory <= free["memory"] and pod.gpu <= free["gpu"] and free["pods"] >= 1


def _shortages(pod: demands.PodDemand, nodes: Sequence[Any], free: Sequence[Mapping[str, float]]) -> list[str]:
    """Return messages comparing the pod's requests with the most free capacity, per resource or for all together."""
    lacking = []
    for resource, requested, amount in (
        ("memory", pod.memory, quantities.size), ("cpu", pod.cpu, quantities.cores), ("gpu", pod.gpu, _gpus),
    ):  # fmt: skip
        most = max(node[resource] for node in free)
        if requested > most:
            lacking.append(f"0/{len(nodes)} nodes have {amount(requested)} free; the most is {amount(max(most, 0))}")
    if lacking:
        return lacking
    emptiest = sorted(zip(nodes, free, strict=True), key=lambda one: -one[1]["memory"])[:3]
    per_node = [
        f"{_amounts(max(left['cpu'], 0), max(left['memory'], 0))} on {node.get('name')}"
        + ("" if left["pods"] >= 1 else ", which accepts no more pods")
        for node, left in emptiest
    ]
    return [f"It requests {_amounts(pod.cpu, pod.memory)} on one node; available: {'; '.join(per_node)}"]


def _amounts(cpu: float, memory: float) -> str:
    return f"{quantities.cores(cpu)} and {quantities.size(memory)}"


def _gpus(count: float) -> str:
    return "1 GPU" if count == 1 else f"{count:.0f} GPUs"


def _place(pods: Sequence[demands.PodDemand], free: Sequence[dict[str, float]]) -> bool:
    """Return whether all pods can be placed, largest first, each on the emptiest node."""
    nodes = [dict(node) for node in free]
    single = [pod for pod in pods for _ in range(pod.count)]
    for pod in sorted(single, key=lambda p: (p.memory, p.cpu), reverse=True):
        fitting = [node for node in nodes if _fits(pod, node)]
        if not fitting:
            return False
        chosen = max(fitting, key=lambda node: (node["memory"], node["cpu"]))
        chosen["cpu"] -= pod.cpu
        chosen["memory"] -= pod.memory
        chosen["gpu"] -= pod.gpu
        chosen["pods"] -= 1
    return True
