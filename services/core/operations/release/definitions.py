"""Updates the CustomResourceDefinitions in a chart's `crds/`, which Helm installs once and never updates.

They are shared by all users of the kind: the portal does not take ownership, and an uninstall leaves them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.grants import Permission
from anywhere.helm.errors import InvalidChart
from anywhere.helm.gateway import ReleaseRequest
from anywhere.helm.render import check_chart, has_definitions
from anywhere.kubernetes.errors import Conflict, Forbidden, NotFound
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.operations.run import Run
from services.core.models import Revision, Service
from services.core.operations import failures
from services.core.operations.release import desired_release
from services.core.operations.release.ownership import HELM_FIELD_MANAGER
from services.core.operations.release.rendering import template
from services.core.rules.apply import definitions as rules

MAX_USERS = 500
GROUP, RESOURCE = "apiextensions.k8s.io", "customresourcedefinitions"


@dataclass(frozen=True)
class ChangedDefinition:
    """A CRD in three states: live (None: not on the cluster), in the chart, and after the apply."""

    live: Object | None
    wanted: Object
    would_be: Object


def changed_definitions(service: Service, gateways: Gateways, request: ReleaseRequest) -> list[ChangedDefinition]:
    """Return the definitions that an upgrade changes; raise Forbidden when the credential may not change one."""
    found = []
    before = cache(lambda: _applied_definitions(service, gateways))
    for wanted in _definitions(service.cluster, gateways, request):
        live = None
        try:
            live = gateways.kubernetes.find(Ref.of(wanted))
            if live is not None and rules.lost_versions(live, wanted):
                found.append(ChangedDefinition(live, wanted, wanted))
                continue
            would_be = gateways.kubernetes.apply(wanted, field_manager=HELM_FIELD_MANAGER, dry_run=True, force=True)
        except Forbidden:
            if _is_unchanged(live, wanted, before):
                continue
            raise
        if live is None or would_be.get("spec") != live.get("spec"):
            found.append(ChangedDefinition(live, wanted, would_be))
    return found


def missing_permissions(service: Service, gateways: Gateways, request: ReleaseRequest) -> list[Permission]:
    """Return the permissions that the credential lacks for the definitions that an upgrade changes."""
    if not has_definitions(check_chart(request.chart)):
        return []
    kubernetes = gateways.kubernetes
    lacking = [verb for verb in ("get", "patch", "create") if not kubernetes.can_i(verb, GROUP, RESOURCE)]
    if not lacking:
        return []
    found = []
    before = cache(lambda: _applied_definitions(service, gateways))
    for wanted in _definitions(service.cluster, gateways, request):
        name, live = wanted["metadata"]["name"], None
        try:
            live = kubernetes.find(Ref.of(wanted))
            is_new = live is None
        except Forbidden:
            is_new = name not in before()
        if _is_unchanged(live, wanted, before):
            continue
        for verb in lacking:
            if verb == "create" and is_new:
                found.append(Permission(verb, GROUP, RESOURCE, "", ""))  # RBAC cannot limit `create` to a name
            elif verb != "create" and not kubernetes.can_i(verb, GROUP, RESOURCE, None, name):
                found.append(Permission(verb, GROUP, RESOURCE, "", name))
    return list(dict.fromkeys(found))


def _definitions(cluster: Cluster, gateways: Gateways, request: ReleaseRequest) -> list[Object]:
    """Return the definitions in `crds/` of the chart and of the subcharts that are enabled."""
    if not has_definitions(check_chart(request.chart)):
        return []
    plain = template(cluster, gateways, request, upgrade=True)
    whole = template(cluster, gateways, request, upgrade=True, crds=True)
    of_templates = {obj["metadata"]["name"] for obj in plain if obj.get("kind") == rules.KIND}
    return [obj for obj in whole if obj.get("kind") == rules.KIND and obj["metadata"]["name"] not in of_templates]


def _applied_definitions(service: Service, gateways: Gateways) -> dict[str, Object]:
    """Return the definitions of the revision that was applied last, by name; empty when they are not known."""
    last = Revision.objects.select_related("version").filter(service=service).order_by("-number").first()
    if last is None:
        return {}
    applied = desired_release.build(
        name=service.name, namespace=service.namespace, version=last.version, plan=last.plan, values=last.values,
        secrets=last.secrets or {}, facts=last.cluster_facts,
    )  # fmt: skip
    try:
        return {obj["metadata"]["name"]: obj for obj in _definitions(service.cluster, gateways, applied.request())}
    except InvalidChart:
        return {}


def _is_unchanged(live: Object | None, wanted: Object, before: Callable[[], Mapping[str, Object]]) -> bool:
    """Return whether the live definition or the previous chart shows, without a dry run, that no change is needed."""
    if live is not None and rules.is_current(live, wanted):
        return True
    return bool(before().get(wanted["metadata"]["name"], {}).get("spec") == wanted.get("spec"))


def refusals(changed: Sequence[ChangedDefinition]) -> list[str]:
    """Return why definitions cannot be changed: objects of other services would become unreadable."""
    return [
        rules.loss(one.wanted, lost)
        for one in changed
        if one.live is not None and (lost := rules.lost_versions(one.live, one.wanted))
    ]


def shared(gateways: Gateways, changed: Sequence[ChangedDefinition], namespace: str) -> list[str]:
    """Return a warning for each changed definition that others use."""
    found = []
    for one in changed:
        if one.live is None:
            continue
        try:
            objects = gateways.kubernetes.list(rules.resource_of(one.live), maximum=MAX_USERS)
        except Forbidden, NotFound:
            continue
        users = {obj["metadata"].get("namespace", "") for obj in objects} - {namespace, ""}
        if users:
            found.append(rules.others(one.wanted, users))
    return found


def update_definitions(run: Run, service: Service, gateways: Gateways, request: ReleaseRequest) -> None:
    """Apply the definitions that an upgrade changes; raise Forbidden when a permission was revoked after preflight."""
    try:
        changed = changed_definitions(service, gateways, request)
        if refused := refusals(changed):
            raise failures.definition_would_lose_objects(" ".join(refused))
        for one in changed:
            gateways.kubernetes.apply(one.wanted, field_manager=HELM_FIELD_MANAGER, force=True)
            run.log(f"Updated {one.wanted['metadata']['name']}.", step="apply")
    except Conflict as error:
        run.log(f"The definitions in crds/ are not updated: {error.detail}", level="warning", step="apply")
