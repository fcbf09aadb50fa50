"""The request to verify a cluster."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.lib.errors import NotFoundFault, UserFault
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.access import get_chart, get_offered, get_provider
from catalog.models import Version
from catalog.models.packages import INSTALLABLE
from catalog.rules.management import management_of
from services.builds import selectors as builds
from services.core.actions.service_choices import validated_choice, values_of_new
from services.core.actions.service_requests import check_cluster
from services.core.rules import names
from services.core.selectors import effective_values
from services.metrics.selectors.monitoring import endpoint_of
from services.verification import errors
from services.verification.rules import soaks
from services.verification.rules import trials as rules


@dataclass(frozen=True)
class SuiteChoice:
    """The options of the conformance suite."""

    lose_node: bool
    publish: bool
    soak: int = 0  # so many steps in place of the checks
    seed: int | None = None


@transaction.atomic
def request_verification(
    cluster: Cluster,
    user: User,
    packages: Sequence[str],
    options: Mapping[str, str],
    number: str = "",
    suite: SuiteChoice | None = None,
) -> Operation:
    """Return the operation that verifies each package; raise OperationInProgress for a second.

    It takes the version with this `number`, by default the newest. With `suite`, it runs the conformance suite.
    """
    check_cluster(cluster)
    if cluster.is_practice:
        raise errors.practice_cluster(cluster.name)
    namespace = cluster.namespace if cluster.access_mode == "namespace" else rules.NAMESPACE
    try:
        references = packages or rules.DEFAULT_PACKAGES
        versions = list(dict.fromkeys(get_chart(user, cluster.organization, name, number) for name in references))
    except NotFoundFault as missing:  # 404 would say that the cluster is
        raise errors.CannotVerify(missing.detail) from None
    has_registry = bool(builds.settings_of(cluster.organization_id).registry) or (
        builds.registry_services(cluster.organization_id).filter(cluster=cluster).exists()
    )
    trials, steps = [], []
    seed = suite.seed if suite and suite.seed is not None else secrets.randbelow(soaks.MOST_SEED)
    soak = {"soak": suite.soak, "seed": seed} if suite and suite.soak else {}
    for version in versions:
        if problem := names.problem_with_place(version.package.provider.slug, version.package.name, namespace):
            raise errors.not_with_defaults(version.package.name, problem)
        name = f"verify-{version.package.name[:12].rstrip('-')}-{secrets.token_hex(2)}"
        if suite:
            titles, parts = rules.SUITE_TITLES, list(rules.SUITE_TITLES)
            more = _suite_input(cluster, user, version, options, suite)
            if soak:
                parts = _soak_parts(version, more["values"], suite, seed)
                titles, more = {part: soaks.title_of(part) for part in parts}, {**more, "seed": seed}
        else:
            _check_values(version, None, rules.values(version.definition, version.values, options))
            titles, parts, more = rules.TITLES, rules.parts(version.definition, has_registry=has_registry), {}
        registry = str(get_chart(user, cluster.organization, rules.REGISTRY).pk) if "registry" in parts else ""
        trials.append({"name": name, "version": str(version.pk), "parts": parts, "registry": registry, **more})
        steps += [(f"{name}-{part}", f"{version.package.title}: {titles[part].lower()}") for part in parts]
    names_of_all = ", ".join(version.package.title for version in versions)
    operation = operations.request(
        kind="verify_cluster", organization=cluster.organization, requested_by=user, steps=steps, supersede=False,
        summary=f"Soak test with seed {seed}: {names_of_all}" if soak else f"Verify {names_of_all}",
        subject=("verify", cluster.pk, cluster.name),
        input={"namespace": namespace, "trials": trials, "options": dict(options), "conformance": bool(suite), **soak},
    )  # fmt: skip
    chosen = [f"{version.package.reference} {version.version}" for version in versions]
    detail: dict[str, Any] = {"packages": chosen, "namespace": namespace, "operation": str(operation.pk), **options}
    if suite:
        detail |= {"conformance": True, "lose_node": suite.lose_node, "publish": suite.publish, **soak}
    write_audit(cluster.organization, user, "cluster.verify", cluster, detail)
    return operation


def _suite_input(
    cluster: Cluster, user: User, version: Version, options: Mapping[str, str], suite: SuiteChoice
) -> dict[str, Any]:
    package = version.package
    if "conformance" not in version.definition:
        raise errors.no_suite(package.name, version.version)
    if suite.publish:
        try:
            is_own = get_provider(user, package.provider.slug, to="own").organization_id == cluster.organization_id
        except UserFault:
            is_own = False
        if not is_own:
            raise errors.not_the_provider(package.reference)
    plan = version.definition["conformance"]["plan"]
    values = rules.suite_values(version.definition, version.values, options, is_monitored=bool(endpoint_of(cluster)))
    _check_values(version, plan, values)
    unchecked = {} if suite.lose_node else {"node": errors.NODE_NOT_REQUESTED}
    earlier = package.versions.filter(position__lt=version.position, state__in=INSTALLABLE).order_by("-position")
    if (previous := earlier.first()) is None:
        unchecked["upgrade"] = errors.NO_PREVIOUS
    else:
        try:
            known = rules.without_new(values, version.values, previous.values)
            _check_values(get_offered(user, package, previous.version), plan, known)
        except UserFault:
            unchecked["upgrade"] = errors.PREVIOUS_UNFIT
    if why_not := _why_no_growth(version, plan, values):
        unchecked["grow"] = why_not
    before = str(previous.pk) if previous else ""
    return {"values": values, "previous": before, "unchecked": unchecked, "publish": suite.publish}


def _soak_parts(version: Version, values: Mapping[str, Any], suite: SuiteChoice, seed: int) -> list[str]:
    plan = version.definition["conformance"]["plan"]
    merged = effective_values.merged(version, plan, values_of_new(version, plan, values))
    return soaks.parts(soaks.transitions(version.definition, merged, has_nodes=suite.lose_node), suite.soak, seed)


def _why_no_growth(version: Version, plan: str, values: Mapping[str, Any]) -> str:
    smallest = version.plans[0]["name"]
    if smallest == plan:
        return errors.NO_SMALLER_PLAN
    if plan in management_of(version.definition, version.values, version.plans).refused_plan_changes.get(smallest, ()):
        return errors.GROWTH_REFUSED
    try:
        _check_values(version, smallest, values)
    except UserFault:
        return errors.SMALLEST_UNFIT
    return ""


def _check_values(version: Version, plan: str | None, values: Mapping[str, Any]) -> None:
    try:
        validated_choice(version, plan, values_of_new(version, plan, values))
    except UserFault as refusal:
        raise errors.not_with_defaults(version.package.name, refusal.detail) from None
