"""The plan of a change: compares each live object with the result of a server-side dry run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.clusters.rules.findings import Finding
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import Conflict, Forbidden, GatewayError, Invalid, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import is_hook
from anywhere.lib import redact
from anywhere.lib.log_context import ContextPool
from anywhere.operations.errors import OperationFailed
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.models import Version
from services.core import extensions
from services.core.actions import service_choices
from services.core.actions.service_choices import Choice
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.checks import change_checks, ingress_checks
from services.core.operations.checks.dry_run import MAX_CONNECTIONS, DryRunNamespace, in_namespace, is_object_error
from services.core.operations.checks.preflight import missing_prerequisites, value_warnings
from services.core.operations.procedures import guided_scaling
from services.core.operations.release import definitions, desired_release, external_scaling, ownership
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.ownership import HELM_FIELD_MANAGER
from services.core.operations.release.rendering import may_differ_each_time, render
from services.core.operations.release.uninstall_scope import applied_objects
from services.core.operations.volumes.volume_expansion import check_storage_classes
from services.core.rules.apply import changes
from services.core.rules.checks import admission, demands, preflight, schedules
from services.core.rules.network import domains
from services.core.rules.values import edits, found_secrets, regenerated
from services.core.selectors import effective_values, previews

UNKNOWN = "What changes in the cluster cannot be shown before the missing permission is granted."
WITHHELD = "What changes in the cluster is not shown: before an approval, new templates could read its Secrets."


@dataclass(frozen=True)
class Comparison:
    """The changes to one service, the reasons to refuse them, and warnings about what will not work afterwards."""

    changes: list[changes.ObjectChange]
    refusals: list[dict[str, str]]
    warnings: list[dict[str, str]] = field(default_factory=list)
    why_unknown: str = ""  # set when the chart was not rendered
    objects: Sequence[Object] = field(default=(), repr=False)  # as rendered
    requests: Mapping[str, float] | None = None  # of those objects


@handler("plan", steps=(("compare", "Compare"),), deadline_seconds=90, is_read_only=True)
def plan(run: Run) -> None:
    """Set the result to {values, sizes, changes, refusals, warnings, summary, price}, without applying the change.

    With `parts`, the members of a stack, the result covers all members; paths are prefixed with the member.
    """
    parts = run.input.get("parts") or [run.input]
    with run.step("compare"):
        answers = [_compare_part(run, part) for part in parts]
    found = [change for answer in answers for change in answer.changes]
    refused = [one for part, answer in zip(parts, answers, strict=True) for one in _of_member(part, answer.refusals)]
    warned = [one for part, answer in zip(parts, answers, strict=True) for one in _of_member(part, answer.warnings)]
    summary = next((answer.why_unknown for answer in answers if answer.why_unknown), changes.summary(found))
    run.result = {
        "values": [one for part in parts for one in _with_member(part, "values_changed")],
        "sizes": [one for part in parts for one in _with_member(part, "sizes")],
        "changes": [redact.data(change.as_dict(), run.secrets) for change in found],
        "refusals": refused,
        "warnings": warned,
        "summary": "This change is refused." if refused else summary,
        "price": None if refused else _price(parts, answers),
    }


def _price(parts: Sequence[Mapping[str, Any]], answers: Sequence[Comparison]) -> dict[str, Any] | None:
    sized = [
        (Service.objects.get(pk=part["service"]), part["plan"], answer.requests)
        for part, answer in zip(parts, answers, strict=True)
    ]
    return next((estimate(sized, bool(parts[0].get("member"))) for estimate in extensions.CHANGE_PRICES), None)


def _of_member(part: Mapping[str, Any], answers: Sequence[Mapping[str, str]]) -> list[Mapping[str, str]]:
    """Return refusals or warnings; those of a stack say which member they are about."""
    member = part.get("member")
    return [{**one, "detail": f"{member}: {one['detail']}"} if member else one for one in answers]


def _with_member(part: Mapping[str, Any], key: str) -> list[dict[str, Any]]:
    member = part.get("member")
    return [{**one, "path": f"{member}.{one['path']}".rstrip(".")} if member else one for one in part.get(key, [])]


def _compare_part(run: Run, request: dict[str, Any]) -> Comparison:
    """Return what the change does to one service; mask the values of the request that reach a Secret."""
    service = Service.objects.select_related("cluster", "version", "package").get(pk=request["service"])
    version = Version.objects.get(pk=request["version"])
    run.secrets |= service.secret_texts | found_secrets.texts_of(request["secrets"].values())
    choice = Choice(version, request["plan"], request["values"], request["secrets"], (), request.get("cluster_facts"))
    after = desired_release.build(
        name=service.name, namespace=service.namespace, version=version, plan=choice.plan, values=choice.values,
        secrets=choice.secrets, facts=choice.facts_for(service), owner=str(service.pk),
    )  # fmt: skip
    if refused := service_choices.guard_problems(service, choice):
        return Comparison([], refused)
    if previews.is_withheld(service.cluster, run.operation.requested_by, version, after.values, service):
        return Comparison([], [], why_unknown=WITHHELD)
    with run.connect(access_of(service.cluster)) as gateways:
        compared = compare(service, after, gateways)
    found = effective_values.secrets_among(version, request["values"], compared.objects)
    run.secrets |= found_secrets.in_objects(compared.objects) | found_secrets.texts_of(leaf.value for leaf in found)
    request["values_changed"] = edits.with_masks(request.get("values_changed", []), [leaf.path for leaf in found])
    return replace(compared, requests=after.resources(compared.objects))


def _refusal(code: str, detail: str, way: str = "", path: str = "") -> dict[str, str]:
    return {"code": code, "detail": detail, "way": way, "path": path}


def _waits_for_permissions(detail: str) -> dict[str, str]:
    way = "The change shows a manifest that grants the permission, and waits until an administrator applies it."
    return _refusal("preflight.forbidden", detail, way)


def compare(service: Service, after: DesiredRelease, gateways: Gateways) -> Comparison:
    """Return the changes from the live to the desired objects, and the cluster's objections to them."""
    ownership.check_owner(gateways.helm, service, installs=True)
    try:
        rendered = render(service.cluster, gateways, after, upgrade=True)
        if rendered.refusal:
            raise rendered.refusal
    except InvalidChart as exc:
        if isinstance(exc, failures.LookupForbidden) and admission.denied_permission(exc.detail):
            return Comparison([], [], [_waits_for_permissions(exc.detail)], UNKNOWN)
        return Comparison([], [_refusal(exc.code, exc.detail)])
    objects = [obj for obj in rendered.objects if not is_hook(obj)]
    wanted = [_with_namespace(gateways.kubernetes, obj, service.namespace) for obj in objects]
    before = applied_objects(gateways, service.name, service.namespace)
    wanted = _with_external_replicas(external_scaling.find_externally_scaled(gateways, service, wanted, before), wanted)
    again = _rendered_again(service, gateways, after)
    with ContextPool(MAX_CONNECTIONS, "plan") as pool:
        pairs = list(pool.map(partial(_live_and_dry_run, gateways.kubernetes, again, service.namespace), wanted))
    live = {
        changes.key_of(obj, service.namespace): there for obj, (there, _) in zip(wanted, pairs, strict=True) if there
    }
    growing, refused = changes.growths(live, wanted, service.namespace)
    answers = [_refusal("guard.no-decrease", why) for why in refused]
    try:
        check_storage_classes(gateways, growing)
    except OperationFailed as failure:
        answers.append(_refusal(failure.code, failure.detail))
    defined, warned = _definitions(service, gateways, after, answers)
    found = list(defined)
    for obj, (there, would_be) in zip(wanted, pairs, strict=True):
        change = _change(obj, there, would_be, service.namespace)
        if change is not None:
            found.append(change)
            if change.refused:
                answers.append(_refusal("cluster.invalid", change.effect))
    unrefused = (obj for obj, (_, would_be) in zip(wanted, pairs, strict=True) if not isinstance(would_be, Invalid))
    answers += map(_answer, schedules.findings(unrefused))  # new objects had no dry run
    keys = {changes.key_of(obj, service.namespace) for obj in wanted}
    found += [changes.deleted(o, service.namespace) for o in before if changes.key_of(o, service.namespace) not in keys]
    with suppress(Forbidden):  # then neither could be scaled
        lost = guided_scaling.claims_to_delete(service, after, gateways, wanted)
        found += [changes.claim_deleted(claim, pod, service.namespace) for pod, claim in lost]
    fresh = [obj for obj in wanted if changes.key_of(obj, service.namespace) not in live]
    network = _network_findings(service, gateways, wanted, fresh)
    if any(obj.get("kind") in ("Ingress", "HTTPRoute") for obj in fresh):
        network += domains.findings(after.version.definition, after.merged)
    checked = [*change_checks.findings(service, after, gateways, objects, before), *network]
    answers += [_answer(finding) for finding in checked if finding.level == "error"]
    warned += [_answer(finding) for finding in (*checked, *value_warnings(after)) if finding.level == "warning"]
    warned += map(_answer, missing_prerequisites(service.cluster, [after]))  # not every change needs them
    differing = {
        f"{obj.get('kind')} {obj['metadata'].get('name')}": places
        for obj in objects
        if (key := changes.key_of(obj, service.namespace)) in live
        and (places := regenerated.paths(obj, again.get(key)))
    }
    if differing:
        warned.append(_refusal("chart.values_remade", regenerated.sentence(differing)))
    return Comparison(found, answers, warned, objects=rendered.objects)


def _rendered_again(service: Service, gateways: Gateways, after: DesiredRelease) -> dict[changes.Key, Object]:
    """Return the objects of a second rendering: where it differs, the chart regenerates a value each time."""
    if not may_differ_each_time(after.chart):
        return {}
    objects = render(service.cluster, gateways, after, upgrade=True).objects
    return {changes.key_of(obj, service.namespace): obj for obj in objects}


def _definitions(
    service: Service, gateways: Gateways, after: DesiredRelease, refused: list[dict[str, str]]
) -> tuple[list[changes.ObjectChange], list[dict[str, str]]]:
    """Return the changes of definitions in `crds/` and warnings about them; append refusals to `refused`."""
    try:
        changed = definitions.changed_definitions(service, gateways, after.request())
    except Forbidden as error:
        return [], [_waits_for_permissions(f"Definitions in crds/ change. {error.detail}")]
    except Conflict as error:
        return [], [_refusal("definition.unchanged", f"The definitions in crds/ are not updated: {error.detail}")]
    refused += [_refusal("definition.stored_version", why) for why in definitions.refusals(changed)]
    rows = [
        changes.changed(one.live, one.would_be, service.namespace)
        if one.live
        else changes.created(one.wanted, service.namespace)
        for one in changed
    ]
    shared = definitions.shared(gateways, changed, service.namespace)
    return [row for row in rows if row], [_refusal("definition.shared", message) for message in shared]


def _network_findings(
    service: Service, gateways: Gateways, wanted: Sequence[Object], fresh: Sequence[Object]
) -> list[Finding]:
    """Return the findings that keep Ingresses from serving; only `fresh` ones are checked against the controller."""
    requested = demands.from_objects([obj for obj in fresh if obj.get("kind") == "Ingress"])
    inventory = service.cluster.inventory
    lacking = preflight.network_findings(requested, inventory) if inventory else []
    return lacking + ingress_checks.findings(gateways.kubernetes, wanted, service.namespace)


def _answer(finding: Finding) -> dict[str, str]:
    return _refusal(finding.code, f"{finding.title}. {finding.detail}", finding.fix)


def _with_external_replicas(
    elsewhere: Mapping[external_scaling.Workload, Object | None], wanted: Sequence[Object]
) -> list[Object]:
    """Return the objects with the live number of pods where an autoscaler or another field manager owns it."""

    def with_live_number(obj: Object) -> Object:
        live = elsewhere.get((str(obj.get("kind")), str(obj["metadata"].get("name"))))
        if live is None or "replicas" not in (obj.get("spec") or {}):
            return obj
        return {**obj, "spec": {**obj["spec"], "replicas": live["spec"].get("replicas")}}

    return [with_live_number(obj) for obj in wanted]


def _with_namespace(kubernetes: KubernetesGateway, obj: Object, namespace: str) -> Object:
    try:
        return in_namespace(kubernetes, obj, DryRunNamespace(namespace))
    except NotFound:
        return obj


def _live_and_dry_run(
    kubernetes: KubernetesGateway, again: Mapping[changes.Key, Object], namespace: str, obj: Object
) -> tuple[Object | None, Object | GatewayError]:
    """Return the live object (None: missing or unreadable) and what it would become, or why it cannot.

    A StatefulSet whose claim templates change is dry-run with its live templates, since the cluster rejects changes to
    them: the portal recreates the set instead.
    """
    try:
        there = kubernetes.find(Ref.of(obj))
    except Forbidden, NotFound:
        return None, obj
    if there is None:
        return None, obj
    other = again.get(changes.key_of(obj, namespace))
    if other is not None:
        other = _with_namespace(kubernetes, other, namespace)  # to match `obj`
    obj = dict(regenerated.with_live_values(obj, other, there))
    grows = bool(changes.growths({changes.key_of(obj, ""): there}, [obj], "")[0])
    requested = changes.with_claims_of(obj, there) if grows else obj
    try:
        would_be = kubernetes.apply(requested, field_manager=HELM_FIELD_MANAGER, dry_run=True, force=True)
        return there, changes.with_grown_claims(would_be, there, obj) if grows else would_be
    except GatewayError as error:
        if not is_object_error(error):
            raise
        return there, error


def _change(
    obj: Object, there: Object | None, would_be: Object | GatewayError, namespace: str
) -> changes.ObjectChange | None:
    """Return the change of one object, None when nothing changes; merge locally where a dry run is not possible."""
    if there is None:
        return changes.created(obj, namespace)
    if isinstance(would_be, GatewayError) and not isinstance(would_be, Invalid | Conflict):
        return changes.changed(there, _overlay(there, obj), namespace)
    if isinstance(would_be, GatewayError):
        return changes.changed(there, obj, namespace, refused=would_be.detail)
    return changes.changed(there, would_be, namespace)


def _overlay(live: Any, wanted: Any) -> Any:
    """Return the desired data merged into the live data, for objects that cannot be dry-run."""
    if isinstance(live, Mapping) and isinstance(wanted, Mapping):
        return {k: _overlay(live.get(k), wanted[k]) if k in wanted else live[k] for k in {**live, **wanted}}
    return wanted
