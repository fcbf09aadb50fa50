"""Reads a service's drift and the signs of its playbooks from the cluster. Nothing is changed."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial

from anywhere.clusters.gateways import Gateways
from anywhere.helm.gateway import DEPLOYED
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError, Invalid
from anywhere.kubernetes.gateway import MANAGER, KubernetesGateway, Object, Ref
from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.kubernetes.objects import kind_of, mapping_at, mappings_at, name_of, number_at, value_at
from anywhere.lib import redact
from anywhere.lib.log_context import ContextPool
from services.core.models import Service
from services.core.operations.apply import rollback_offer
from services.core.operations.checks.dry_run import MAX_CONNECTIONS, is_object_error
from services.core.operations.release import ownership
from services.core.operations.release.live_objects import LiveObjects, read_live_objects
from services.core.operations.release.ownership import HELM_FIELD_MANAGER
from services.core.selectors.effective_values import merged_values
from services.healing import selectors
from services.healing.rules import drift, members, playbooks
from services.healing.rules.drift import Deviation
from services.healing.rules.playbooks import Sign

ENDING = ("Job", "Pod")  # they may end and be deleted
CRASHES = ("container.exited", "container.out_of_memory", "container.cannot_start")
AFTER_CHANGE = timedelta(minutes=15)
NOT_APPLIED = "Drift is not checked: the cluster has no completely applied release of this service."


@dataclass(frozen=True)
class Compared:
    """One object of a release: as Helm sends it, as it is, and as an apply would leave it."""

    sent: Object = field(repr=False)
    live: Object | None = field(default=None, repr=False)
    wanted: Object = field(default_factory=dict, repr=False)
    differences: Sequence[Deviation] = ()
    problem: str = ""


@dataclass(frozen=True)
class Examination:
    """What was found. `states` has the state of each difference, `unchecked` what could not be compared."""

    differences: list[Deviation]
    states: dict[str, str]
    signs: list[Sign]
    unchecked: list[str]


def examine(gateways: Gateways, service: Service, now: datetime) -> Examination:
    """Return the service's drift, and the signs of the playbooks that are not about drift."""
    release = gateways.helm.status(service.name, service.namespace)
    if release is None or not ownership.owns(gateways.helm, service):
        return Examination([], {}, [], [NOT_APPLIED])
    manifest = gateways.helm.manifest(service.name, service.namespace, release.revision)
    is_applied = release.status == DEPLOYED
    compared = compare(gateways.kubernetes, service, manifest) if is_applied else []
    differences = [difference for one in compared for difference in one.differences]
    seen = read_live_objects(gateways.kubernetes, manifest, service.namespace, events=False)
    signs = [*_crash_loop(service), *playbooks.signs_in([one.live for one in compared if one.live], seen.pods, now)]
    signs += lost_members(gateways.kubernetes, service, seen, now)
    unchecked = [redact.text(one.problem, service.secret_texts, 300) for one in compared if one.problem]
    return Examination(
        differences, selectors.states(service, differences), signs, unchecked if is_applied else [NOT_APPLIED]
    )


def lost_members(kubernetes: KubernetesGateway, service: Service, seen: LiveObjects, now: datetime) -> list[Sign]:
    """Return the signs of members whose disk or node is gone. Events and nodes are read only for pending pods."""
    sets, deleted = [one for one in seen.objects if kind_of(one) == "StatefulSet"], set()
    if sets and any(value_at(pod, "status", "phase") == "Pending" for pod in seen.pods):
        seen = read_live_objects(kubernetes, sets, service.namespace, events=True)
        with suppress(Forbidden):
            nodes = {members.node_of(claim) for claim in seen.claims} - {""}
            deleted = {node for node in nodes if kubernetes.find(Ref("v1", "Node", node)) is None}
    facts = members.MemberFacts(seen.pods, seen.claims, seen.events, deleted, now)
    declared = members.declared(service.version.definition, merged_values(service), service.name)
    return [sign for one in sets for sign in members.signs_of(one, facts, has_copies=name_of(one) in declared)]


def compare(kubernetes: KubernetesGateway, service: Service, manifest: Sequence[Object]) -> list[Compared]:
    """Compare the objects of the stored manifest; a new rendering could have new passwords and certificates."""
    lasting = [ownership.with_release_marks(obj, service) for obj in manifest if kind_of(obj) not in ENDING]
    with ContextPool(MAX_CONNECTIONS, "drift") as pool:
        return list(pool.map(partial(_compare, kubernetes, service), lasting))


def _compare(kubernetes: KubernetesGateway, service: Service, sent: Object) -> Compared:
    try:
        if not kubernetes.is_namespaced(sent["apiVersion"], kind_of(sent)):
            del sent["metadata"]["namespace"]
        live = kubernetes.find(Ref.of(sent))
        if live is None:
            warning = _risk_of_restoring(kubernetes, sent)
            return Compared(sent, differences=[Deviation(kind_of(sent), name_of(sent), "deleted", warning=warning)])
        is_leaving = value_at(live, "metadata", "deletionTimestamp")
        if is_leaving or kind_of(sent) == "PersistentVolumeClaim" or ownership.other_release(live, service):
            return Compared(sent, live)
        wanted = _wanted(kubernetes, _as_stored(sent))
    except GatewayError as error:
        if not is_object_error(error):
            raise
        why = error.title if kind_of(sent) == "Secret" else error.detail
        return Compared(sent, problem=f"{kind_of(sent)} {name_of(sent)} is not checked: {why}")
    if live["metadata"].get("resourceVersion") != wanted["metadata"].get("resourceVersion"):
        live = kubernetes.find(Ref.of(sent)) or live  # it was written between the two requests
    return Compared(sent, live, wanted, drift.differences(live, wanted, MANAGER))


def _wanted(kubernetes: KubernetesGateway, sent: Object) -> Object:
    """Return the answer to a dry run of Helm's apply.

    The cluster refuses it when an added field excludes an applied one, as another kind of probe does. The object is
    then tried as a new one, under another name.
    """
    apply = partial(kubernetes.apply, field_manager=HELM_FIELD_MANAGER, dry_run=True, force=True)
    try:
        return apply(sent)
    except Invalid:
        return apply({**sent, "metadata": {**sent["metadata"], "name": f"{name_of(sent)[:40].rstrip('.')}-dry-run"}})


def _as_stored(obj: Object) -> Object:
    """Return a Secret with its `stringData` as `data`, under which name its live values and their managers are kept."""
    if kind_of(obj) != "Secret":
        return obj
    texts = {key: b64encode(str(text or "").encode()).decode() for key, text in mapping_at(obj, "stringData").items()}
    stored = {key: value for key, value in obj.items() if key not in ("stringData", "data")}
    data = {**mapping_at(obj, "data"), **texts}
    return stored | {"data": data} if data else stored  # the API server stores no empty map


def _risk_of_restoring(kubernetes: KubernetesGateway, obj: Object) -> str:
    """Return why a person has to decide whether a deleted object comes back; "" when nobody has to."""
    if kinds.find(obj["apiVersion"], kind_of(obj)) is None:
        return drift.UNKNOWN_KIND
    if kind_of(obj) != "StatefulSet":
        return drift.EMPTY if kind_of(obj) in ("PersistentVolumeClaim", "PersistentVolume") else ""

    def is_there(kind: str, name: str) -> bool:
        found = kubernetes.find(Ref.named(kind, name, Ref.of(obj).namespace))
        return found is not None and not value_at(found, "metadata", "deletionTimestamp")

    first, replicas = number_at(obj, "spec", "ordinals", "start"), value_at(obj, "spec", "replicas")
    if replicas is None:  # an autoscaler or a person has set them
        return drift.OTHER_SIZE
    *pods, beyond = (f"{name_of(obj)}-{number}" for number in range(first, first + replicas + 1))
    templates = [name_of(one) for one in mappings_at(obj, "spec", "volumeClaimTemplates")]
    if not all(is_there("PersistentVolumeClaim", f"{template}-{pod}") for template in templates for pod in pods):
        return drift.EMPTY
    was_larger = any(is_there("PersistentVolumeClaim", f"{template}-{beyond}") for template in templates)
    return drift.OTHER_SIZE if was_larger or is_there("Pod", beyond) else ""


def _crash_loop(service: Service) -> Iterator[Sign]:
    """Yield a sign when containers began to crash with a person's last change, and the package allows the way back."""
    if service.verdict not in UNHEALTHY or service.health_code not in CRASHES or not service.health_since:
        return
    last = service.revisions.select_related("operation").order_by("-number").first()
    if last is None or last.kind != "change" or last.operation is None or last.operation.policy:
        return
    is_cause = last.operation.created_at <= service.health_since <= last.created_at + AFTER_CHANGE
    before = service.revisions.filter(number__lt=last.number).exclude(status="failed").order_by("-number").first()
    if is_cause and last.operation.generation == service.generation and before:
        number = before.number if rollback_offer.is_allowed(service, before) else 0
        way = f"Revision {number} worked." if number else "The package does not allow a rollback."
        yield Sign("crash_loop", str(last.pk), f"Its containers crash since the last change. {way}", revision=number)
