"""Preflight checks for each cluster; run before an install and again by the worker that installs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.db import connection as database

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.clusters.rules import grants
from anywhere.clusters.rules.findings import Finding
from anywhere.clusters.selectors import facts_of, portal_account
from anywhere.helm import release_size
from anywhere.helm.errors import InvalidChart, PortalBusy
from anywhere.helm.gateway import ReleaseRequest
from anywhere.helm.storage import CLAIM
from anywhere.kubernetes.errors import Forbidden, GatewayError, Stopped
from anywhere.kubernetes.gateway import KubernetesGateway, Object
from anywhere.lib.log_context import ContextPool
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.charts.reading import why_schema_is_unused
from catalog.models import Version
from catalog.rules.type_warnings import type_warnings
from catalog.rules.typos import find_typos
from services.core import extensions
from services.core.models import Service
from services.core.operations.checks import change_checks, dry_run, fresh_inventory, ingress_checks, namespaces
from services.core.operations.checks.namespaces import NamespaceState
from services.core.operations.release import binding_copies, definitions, desired_release, ownership
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.rendering import RenderedRelease, render, render_with_permissions
from services.core.rules import names
from services.core.rules.checks import admission, cluster_fit, demands, preflight_findings
from services.core.rules.checks import preflight as rules
from services.core.rules.checks.admission import DryRunResult
from services.core.rules.checks.preflight import Facts, Part
from services.core.rules.network import domains
from services.core.rules.network.connection import binding_secret
from services.core.rules.stacks import bound_names
from services.core.rules.values import found_secrets
from services.core.selectors import free_names, previews

CLUSTERS_AT_ONCE = 4


@dataclass(frozen=True)
class CheckedRelease:
    """The objects of a release as rendered for its cluster, and the findings that block applying them."""

    objects: list[Object]
    findings: list[Finding]


def check(
    cluster: Cluster,
    gateways: Gateways,
    wanted: DesiredRelease,
    *,
    upgrade: bool = False,
    owner: Service | None = None,
    install: ReleaseRequest | None = None,
) -> CheckedRelease:
    """Render a release for its cluster and ask the cluster whether it fits; raise InvalidChart when it does not render.

    This is the complete check of one release. The namespace is read while Helm renders. `install` is the request to run
    if the check passes: the Helm process that renders then waits to carry it out.
    """
    kubernetes, namespace = gateways.kubernetes, wanted.namespace
    with ContextPool(1, "namespace") as pool:
        there = pool.submit(namespaces.find, cluster, kubernetes, namespace)
        space = pool.submit(lambda: namespaces.inspect(cluster, kubernetes, namespace, there.result()))
        begun = gateways.helm.begin_install(install) if install else None
        rendered = (
            render_with_permissions(cluster, gateways, wanted, upgrade=upgrade, is_new=there.result() is None)
            if begun is None
            else RenderedRelease(begun)
        )
        denied = list(rendered.denied)
        if upgrade and owner and rendered.objects:
            denied += definitions.missing_permissions(owner, gateways, wanted.request())
        found = findings(
            cluster, gateways, rendered.objects, wanted, upgrade=upgrade, owner=owner, space=space.result(),
            denied=denied,
        )  # fmt: skip
    if rendered.refusal and "preflight.binding_missing" not in {finding.code for finding in found}:
        found.append(_chart_refused(rendered.refusal))
    return CheckedRelease(rendered.objects, found)


def findings(
    cluster: Cluster,
    gateways: Gateways,
    objects: Sequence[Object],
    wanted: DesiredRelease,
    *,
    upgrade: bool = False,
    owner: Service | None = None,
    space: NamespaceState,
    denied: Sequence[grants.Permission] = (),
) -> list[Finding]:
    """Return the findings for these objects, from the cluster's current state."""
    answers = _dry_run_answers(gateways.kubernetes, objects, wanted, space, upgrade)
    facts = replace(
        _facts(cluster, space, wanted.namespace),
        name_taken_by="" if upgrade else _name_conflict(cluster, gateways, wanted, owner, answers),
        unbound=_missing_binding_secrets(cluster, gateways, objects, wanted),
        answers=answers,
        release=wanted.release,
        denied=denied,
    )
    requires = wanted.version.definition.get("requires") or {}
    found = fresh_inventory.assess(
        cluster, gateways.kubernetes, facts, lambda known: rules.assess(objects, known, requires, upgrade)
    )
    found = _with_manifest(
        cluster, wanted.release, found, admission.missing_permissions(answers, denied, wanted.namespace, objects)
    )
    found += ingress_checks.findings(gateways.kubernetes, objects, wanted.namespace)
    found += change_checks.findings(owner, wanted, gateways, objects) if upgrade and owner else []
    found += _remarks(wanted, objects, upgrade)
    found += [] if upgrade else _refusals(cluster, [wanted]) + _misfits(cluster, wanted, objects)
    found += preflight_findings.downloads(wanted.version.definition, wanted.merged)
    found += [] if owner else missing_prerequisites(cluster, [wanted])
    return [*found, *binding_copies.findings(cluster, gateways, wanted), *_record_size_findings(wanted, objects)]


def missing_prerequisites(cluster: Cluster, releases: Sequence[DesiredRelease]) -> list[Finding]:
    """Return what features lack to prepare these releases, such as a registry for a build."""
    return [finding for find in extensions.PREREQUISITES for finding in find(cluster, releases)]


def _refusals(cluster: Cluster, releases: Sequence[DesiredRelease]) -> list[Finding]:
    packages, called = [wanted.version.package for wanted in releases], [wanted.release for wanted in releases]
    refusals = (find(cluster, packages, called) for find in extensions.INSTALL_REFUSALS)
    return [Finding("error", error.code, error.title, error.detail) for error in refusals if error]


def _misfits(cluster: Cluster, wanted: DesiredRelease, objects: Sequence[Object]) -> list[Finding]:
    """Return what the cluster's facts say against a new release."""
    seen, facts = cluster.inventory or {}, facts_of(cluster)
    facts |= {"ipv6": seen.get("ip_family") == "IPv6", "selinux": facts.get("selinux") and seen.get("selinux")}
    return cluster_fit.findings(wanted.version.definition, wanted.merged, objects, facts)


def _remarks(wanted: DesiredRelease, objects: Sequence[Object], upgrade: bool = False) -> list[Finding]:
    """Return the findings of a release that do not depend on its cluster."""
    version = wanted.version
    found = [] if upgrade else domains.findings(version.definition, wanted.merged)
    if version.definition.get("derived") and (lost := demands.without_volumes(objects)):
        found.append(preflight_findings.data_not_stored(lost))
    return [*value_warnings(wanted), *found]


def value_warnings(wanted: DesiredRelease) -> list[Finding]:
    """Return the doubts about values that validation has let pass."""
    version, found = wanted.version, []
    if version.definition.get("derived") and (why := why_schema_is_unused(wanted.chart)):
        found.append(preflight_findings.schema_not_used(why))
    if unusual := list(type_warnings(version.schema, wanted.merged)):
        found.append(preflight_findings.values_unusual(unusual))
    if unknown := find_typos(version.schema, version.values, wanted.values):
        found.append(preflight_findings.values_unknown(unknown))
    return found


def _with_manifest(
    cluster: Cluster, release: str, found: Sequence[Finding], lacking: grants.MissingPermissions
) -> list[Finding]:
    """Return the findings, adding to the missing-permissions finding a manifest that grants them to the portal."""
    if all(finding.code != "preflight.forbidden" for finding in found):
        return list(found)
    namespace, account = portal_account(cluster)
    if not account or cluster.host_id:  # a guest gets no further permissions
        return list(found)
    only = cluster.namespace if cluster.access_mode == "namespace" else ""
    manifest = grants.manifest(release, account, namespace, lacking, only)
    return [
        preflight_findings.with_manifest(one, manifest) if one.code == "preflight.forbidden" else one for one in found
    ]


def _record_size_findings(wanted: DesiredRelease, objects: Sequence[Object]) -> list[Finding]:
    """Return a finding if the release is too large for Helm to store in the cluster."""
    why = release_size.too_large(wanted.chart, wanted.values, objects)
    return [preflight_findings.release_too_large(why)] if why else []


def findings_for_stack(
    cluster: Cluster,
    gateways: Gateways,
    parts: Sequence[tuple[str, DesiredRelease, Sequence[Object]]],
    coming: Iterable[str] = (),
) -> list[Finding]:
    """Return the findings for installing several services, each (title, release, objects), in one namespace.

    `coming` are further binding Secrets that will exist by then.
    """
    promised = _published_secrets(wanted for _, wanted, _ in parts).union(coming)
    unbound = {
        name for _, wanted, objects in parts for name in _missing_binding_secrets(cluster, gateways, objects, wanted)
    }
    namespace = parts[0][1].namespace
    there = namespaces.find(cluster, gateways.kubernetes, namespace)
    space = namespaces.inspect(cluster, gateways.kubernetes, namespace, there)
    facts = replace(_facts(cluster, space, namespace), unbound=sorted(unbound - promised))
    requested = []
    for title, wanted, objects in parts:
        answers = _dry_run_answers(gateways.kubernetes, objects, wanted, space)
        taken_by = _name_conflict(cluster, gateways, wanted, None, answers)
        requires = wanted.version.definition.get("requires") or {}
        requested.append(Part(title, objects, requires, taken_by, answers, wanted.release))
    too_large = [found for _, wanted, objects in parts for found in _record_size_findings(wanted, objects)]
    bound = [found for _, wanted, _ in parts for found in binding_copies.findings(cluster, gateways, wanted)]
    answers = [answer for part in requested for answer in part.answers]
    found = fresh_inventory.assess(
        cluster, gateways.kubernetes, facts, lambda known: rules.assess_together(requested, known)
    )
    together = [obj for _, _, objects in parts for obj in objects]
    found = _with_manifest(cluster, namespace, found, admission.missing_permissions(answers, objects=together))
    published = ingress_checks.findings(gateways.kubernetes, together, namespace)
    remarks = [
        replace(one, title=f"{title}: {one.title}")
        for title, wanted, objects in parts
        for one in (*_remarks(wanted, objects), *_misfits(cluster, wanted, objects))
    ]
    releases = [wanted for _, wanted, _ in parts]
    found += _refusals(cluster, releases) + missing_prerequisites(cluster, releases)
    return [*found, *published, *dict.fromkeys(bound), *too_large, *remarks]


def _published_secrets(releases: Iterable[DesiredRelease]) -> set[str]:
    """Return the names of the binding Secrets that these releases will publish once installed."""
    secrets = (binding_secret(wanted.version.definition, wanted.release) for wanted in releases)
    return {name for name in secrets if name}


def _facts(cluster: Cluster, space: NamespaceState, namespace: str) -> Facts:
    return Facts(
        inventory=cluster.inventory,
        quotas=space.quotas,
        may_see_pods=space.may_see_pods,
        namespace_exists=space.exists,
        namespace_terminating=space.is_terminating,
        namespace_refusal=space.refusal,
        pod_security=space.pod_security,
        only_namespace=cluster.namespace if cluster.access_mode == "namespace" else "",
        namespace=namespace,
    )


def _dry_run_answers(
    kubernetes: KubernetesGateway,
    objects: Sequence[Object],
    wanted: DesiredRelease,
    space: NamespaceState,
    upgrade: bool = False,
) -> list[DryRunResult]:
    """Return the dry-run results of the objects; skipped where nothing can be applied."""
    if space.is_terminating or not space.exists and space.refusal:
        return []
    return dry_run.ask(kubernetes, list(dry_run.requests_for(objects, wanted.release, upgrade)), space.place)


def _missing_binding_secrets(
    cluster: Cluster, gateways: Gateways, objects: Sequence[Object], wanted: DesiredRelease
) -> list[str]:
    """Return the Secrets that bind the release to other services, are mounted, and will not be in the namespace."""
    requested = bound_names(wanted.merged) & demands.mounted_secrets(objects)
    try:
        return binding_copies.missing_secrets(cluster, gateways, wanted, sorted(requested))
    except Forbidden:
        return []


def _name_conflict(
    cluster: Cluster, gateways: Gateways, wanted: DesiredRelease, owner: Service | None, answers: Sequence[DryRunResult]
) -> str:
    asking = owner or Service(
        organization=cluster.organization, cluster=cluster, package=wanted.version.package, name=wanted.release,
        namespace=wanted.namespace,
    )  # fmt: skip
    claims = {str(one.question.obj["metadata"]["name"]) for one in answers if one.is_there and one.kind == CLAIM}
    if detail := ownership.name_conflict(gateways.helm, asking, waiting=owner is None):
        return detail
    taken = free_names.claim_conflict(cluster, wanted.namespace, claims)
    return taken.detail if taken else ""


Parts = Sequence[tuple[str, DesiredRelease]]


@handler("preflight", steps=(("check", "Check each cluster"),), deadline_seconds=60, is_read_only=True)
def preflight(run: Run) -> None:
    """Set the result for every requested cluster: {clusters: [{cluster, verdict, findings, requests, price}]}.

    With `any_namespace`, a cluster that is restricted to one namespace is checked for that namespace.
    With `parts`, the members of a stack, the result covers all members together.
    """
    requested = run.input
    clusters = list(Cluster.objects.filter(pk__in=requested["clusters"]).select_related("host").order_by("name"))
    releases = [_releases_by_cluster(run, requested, part, clusters) for part in requested.get("parts") or [requested]]
    with run.step("check"), ContextPool(CLUSTERS_AT_ONCE) as pool:
        results = pool.map(lambda cluster: _cluster_result(run, cluster, [of[cluster] for of in releases]), clusters)
        run.result = {"clusters": list(results)}


def _releases_by_cluster(
    run: Run, requested: Mapping[str, Any], part: Mapping[str, Any], clusters: Sequence[Cluster]
) -> dict[Cluster, tuple[str, DesiredRelease]]:
    """Return the title of a part and its release, as each cluster would get it."""
    version = Version.objects.select_related("package__provider").get(pk=part["version"])
    secrets = {**part.get("secrets", {})}
    made = desired_release.generate_missing(version, part["plan"], part["values"], secrets)
    run.secrets |= found_secrets.texts_of([*secrets.values(), *made.values()])
    releases = {}
    for cluster in clusters:
        is_confined = requested.get("any_namespace") and cluster.access_mode == "namespace"
        releases[cluster] = part.get("title", ""), desired_release.build(
            name=part["name"], namespace=cluster.namespace if is_confined else requested["namespace"], version=version,
            plan=part["plan"], values=part["values"], secrets={**secrets, **made}, facts=facts_of(cluster),
        )  # fmt: skip
    return releases


def _cluster_result(run: Run, cluster: Cluster, parts: Parts) -> dict[str, Any]:
    reference = {"id": str(cluster.pk), "name": cluster.name, "is_practice": cluster.is_practice}
    requests: dict[str, float] = {}
    price = None
    try:
        found, rendered = _check_cluster(run, cluster, parts)
        if rendered:
            requests = demands.from_objects([obj for objects in rendered for obj in objects]).totals
        price = _price(cluster, parts, rendered)
    except InvalidChart as exc:
        found = [_chart_refused(exc)]
    except (PortalBusy, Stopped) as exc:
        if exc.retryable and run.operation.attempt == 1:
            raise
        found = [preflight_findings.check_timed_out(exc.detail)]
    except GatewayError as exc:
        found = [preflight_findings.cluster_fault(exc.code, exc.title, exc.detail)]
    finally:
        database.close()
    return {
        "cluster": reference, "verdict": rules.verdict(found), "findings": rules.as_documents(found),
        "requests": requests, "price": price,
    }  # fmt: skip


def _price(cluster: Cluster, parts: Parts, rendered: Sequence[Sequence[Object]]) -> dict[str, Any] | None:
    sized = [
        (wanted.version, wanted.plan, wanted.resources(objects))
        for (_, wanted), objects in zip(parts, rendered or [()] * len(parts), strict=True)
    ]
    return next((estimate(cluster, sized) for estimate in extensions.INSTALL_PRICES), None)


_NOT_REGISTERED = {
    ClusterState.REGISTERING: preflight_findings.cluster_registering,
    ClusterState.FAILED: preflight_findings.cluster_not_registered,
    ClusterState.REMOVING: preflight_findings.cluster_removed,
    ClusterState.REMOVED: preflight_findings.cluster_removed,
}


def _chart_refused(refusal: InvalidChart) -> Finding:
    if "chart requires kubeVersion" in refusal.detail:
        return preflight_findings.kubernetes_out_of_range(refusal.detail)
    return preflight_findings.chart_refused(refusal.code, refusal.title, refusal.detail)


def _check_cluster(run: Run, cluster: Cluster, parts: Parts) -> tuple[list[Finding], list[Sequence[Object]]]:
    """Return the findings, and the objects of each part if they were rendered."""
    if cluster.state != ClusterState.REGISTERED:
        return [_NOT_REGISTERED[ClusterState(cluster.state)]()], []
    if cluster.reachable is False:
        return [preflight_findings.cluster_unreachable(cluster.unreachable_reason)], []
    for _, wanted in parts:
        package = wanted.version.package
        if problem := names.problem_with_install(package.provider.slug, package.name, wanted.release, wanted.namespace):
            return [preflight_findings.name_invalid(*problem)], []
        if previews.is_withheld(cluster, run.operation.requested_by, wanted.version, wanted.values):
            return [preflight_findings.after_approval()], []
    with run.connect(access_of(cluster)) as gateways:
        if len(parts) == 1:
            checked = check(cluster, gateways, parts[0][1])
            return checked.findings, [checked.objects]
        rendered = render_parts(cluster, gateways, parts)
        return findings_for_stack(cluster, gateways, rendered), [objects for _, _, objects in rendered]


def render_parts(
    cluster: Cluster, gateways: Gateways, parts: Parts, coming: Iterable[str] = ()
) -> list[tuple[str, DesiredRelease, Sequence[Object]]]:
    """Return each part with its objects as rendered for the cluster; a rendering error names the part."""
    found: list[tuple[str, DesiredRelease, Sequence[Object]]] = []
    promised = _published_secrets(wanted for _, wanted in parts).union(coming)
    is_new = namespaces.find(cluster, gateways.kubernetes, parts[0][1].namespace) is None
    for title, wanted in parts:
        try:
            rendered = render(cluster, gateways, wanted, is_new=is_new)
            if rendered.refusal and not bound_names(wanted.merged) & promised:
                raise rendered.refusal
            found.append((title, wanted, rendered.objects))
        except InvalidChart as exc:
            if len(parts) > 1:
                exc.detail = f"{title}: {exc.detail}"
            raise
    return found
