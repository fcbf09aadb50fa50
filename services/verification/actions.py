"""The request to verify a cluster."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.lib.errors import NotFoundFault, UserFault
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.access import get_chart
from catalog.models import Version
from services.builds import selectors as builds
from services.core.actions.service_choices import validated_choice, values_of_new
from services.core.actions.service_requests import check_cluster
from services.core.rules import names
from services.verification import errors, rules


@transaction.atomic
def request_verification(
    cluster: Cluster, user: User, packages: Sequence[str], options: Mapping[str, str]
) -> Operation:
    """Return the operation that verifies the newest version of each package; raise OperationInProgress for a second."""
    check_cluster(cluster)
    if cluster.is_practice:
        raise errors.practice_cluster(cluster.name)
    namespace = cluster.namespace if cluster.access_mode == "namespace" else rules.NAMESPACE
    try:
        versions = list(dict.fromkeys(get_chart(user, package) for package in packages or rules.DEFAULT_PACKAGES))
    except NotFoundFault as missing:  # 404 would say that the cluster is
        raise errors.CannotVerify(missing.detail) from None
    has_registry = bool(builds.settings_of(cluster.organization_id).registry) or (
        builds.registry_services(cluster.organization_id).filter(cluster=cluster).exists()
    )
    trials, steps = [], []
    for version in versions:
        _check_defaults(version, namespace, options)
        name = f"verify-{version.package.name[:12].rstrip('-')}-{secrets.token_hex(2)}"
        parts = rules.parts(version.definition, has_registry=has_registry)
        registry = str(get_chart(user, rules.REGISTRY).pk) if "registry" in parts else ""
        trials.append({"name": name, "version": str(version.pk), "parts": parts, "registry": registry})
        steps += [(f"{name}-{part}", f"{version.package.title}: {rules.TITLES[part].lower()}") for part in parts]
    operation = operations.request(
        kind="verify_cluster", organization=cluster.organization, requested_by=user, steps=steps, supersede=False,
        summary=f"Verify {', '.join(version.package.title for version in versions)}",
        subject=("verify", cluster.pk, cluster.name),
        input={"namespace": namespace, "trials": trials, "options": dict(options)},
    )  # fmt: skip
    chosen = [f"{version.package.reference} {version.version}" for version in versions]
    detail = {"packages": chosen, "namespace": namespace, "operation": str(operation.pk), **options}
    write_audit(cluster.organization, user, "cluster.verify", cluster, detail)
    return operation


def _check_defaults(version: Version, namespace: str, options: Mapping[str, str]) -> None:
    package = version.package
    if problem := names.problem_with_place(package.provider.slug, package.name, namespace):
        raise errors.not_with_defaults(package.name, problem)
    try:
        validated_choice(
            version, None, values_of_new(version, None, rules.values(version.definition, version.values, options))
        )
    except UserFault as refusal:
        raise errors.not_with_defaults(package.name, refusal.detail) from None
