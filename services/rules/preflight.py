"""Whether a set of rendered objects fits a cluster, and if not, why and what to do. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from anywhere.clusters.rules.findings import Finding
from anywhere.clusters.rules.grants import Permission
from anywhere.lib import quantities
from services.rules import admission, demands, preflight_findings
from services.rules.admission import DryRunResult
from services.rules.quota import QuotaItem, shortages

Object = Mapping[str, Any]
# Codes of findings whose reason is something that the inventory lacks.
BY_INVENTORY = frozenset(
    f"preflight.{name}"
    for name in (
        "version", "storage_class_missing", "no_default_storage_class", "no_storage", "ingress_class_missing",
        "no_ingress", "no_room", "pod_too_large",
    )
)  # fmt: skip


@dataclass(frozen=True)
class Facts:
    """What is known of a cluster and the namespace: from the inventory, and asked just now.

    `inventory` is the cluster's inventory document (None: never seen); `answers` the API server's results of a dry run
    of each object; `quotas` the namespace's raw objects; `unbound` the Secrets of other services that are asked for and
    not there. `namespace_refusal` says why a missing namespace cannot be made, `pod_security` the level a new one will
    enforce where the dry runs could not show it.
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
    brought: frozenset[tuple[str, str]] = frozenset()  # (apiVersion, kind) that come with services installed beside it
    denied: Sequence[Permission] = ()  # what the chart's lookups and the definitions in crds/ need and do not get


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
    """Return everything that stands against installing the objects (or, with upgrade, against changing to them)."""
    found = _names(facts, upgrade)
    found += [preflight_findings.binding_missing(secret, facts.namespace) for secret in facts.unbound]
    if not facts.may_see_pods:
        found.append(preflight_findings.permissions_missing("list pods"))
    found += _answers(replace(facts, brought=facts.brought | demands.defined_kinds(objects).keys()), upgrade)
    if facts.inventory is None:
        found.append(preflight_findings.inventory_missing())
        return found
    needs = demands.from_objects(objects)
    found += _version(facts, requires)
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
    """Return everything that stands against installing all parts: against each of them, then against their sum."""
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
    """Return what the API server has against the objects.

    A new namespace has no quota and no limits; those of the one that stood in for it do not count. On an upgrade, pods
    free capacity for the new ones, and fields that cannot be changed are found by the apply, which knows ways on.
    """
    ignored: set[str] = set()
    found: list[Finding] = []
    if upgrade:
        ignored = {"preflight.quota", "preflight.invalid"}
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


def _items(answers: Sequence[DryRunResult]) -> list[QuotaItem]:
    """Return what will count for quotas: what is not there yet and stays; a Deployment also makes a ReplicaSet."""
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
    """Return what the cluster lacks so that Ingresses and load balancers answer."""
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


def _capacity(needs: demands.Demands, facts: Facts) -> list[Finding]:
    nodes = [n for n in (facts.inventory or {}).get("nodes") or [] if n.get("ready") and not n.get("unschedulable")]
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
    """Return what the pod requests beside the most that is free, of each resource or of all together."""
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
    return [f"It requests {_amounts(pod.cpu, pod.memory)} on one node; free are {'; '.join(per_node)}"]


def _amounts(cpu: float, memory: float) -> str:
    return f"{quantities.cores(cpu)} and {quantities.size(memory)}"


def _gpus(count: float) -> str:
    return "1 GPU" if count == 1 else f"{count:.0f} GPUs"


def _place(pods: Sequence[demands.PodDemand], free: Sequence[dict[str, float]]) -> bool:
    """Return whether all pods find a node, largest first, each on the emptiest node."""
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
