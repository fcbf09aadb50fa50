"""Grants: an operation that lacks only permissions waits for their manifest, and an uninstall names what it added."""

from __future__ import annotations

from collections.abc import Sequence

import yaml

from anywhere.clusters import applied_grants
from anywhere.clusters.rules import grants
from anywhere.clusters.rules.findings import Finding
from anywhere.clusters.selectors import portal_account
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.operations.errors import CheckAgain
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from services.core.models import Service

LIMIT_SECONDS = 60 * 60
CHECK_SECONDS = 10
STEP = "preflight"


def keep_waiting(run: Run, kubernetes: KubernetesGateway) -> None:
    """Raise CheckAgain while the awaited permissions are missing and the time limit has not passed."""
    manifest = run.checkpoint.get("lacking", "")
    if manifest and _is_time_left(run) and not _are_granted(kubernetes, manifest):
        raise CheckAgain(CHECK_SECONDS)


def wait_for(run: Run, errors: Sequence[Finding]) -> None:
    """Raise CheckAgain when an install is blocked only by missing permissions that a manifest grants.

    Return on other errors, after the time limit, or when the same manifest was granted and is not enough.
    """
    manifest = errors[0].manifest or ""
    is_all = all(error.manifest == manifest for error in errors)  # the members of a stack share one manifest
    if not is_all or not manifest or manifest == run.checkpoint.get("lacking") or not _is_time_left(run):
        return
    run.extend_deadline(LIMIT_SECONDS, "rights")
    run.save_checkpoint(lacking=manifest, waiting_from=run.checkpoint.get("waiting_from", run.seconds_spent()))
    run.detail(
        STEP, f"Waiting for permissions. {errors[0].detail} {errors[0].fix} It then continues automatically.", manifest
    )
    raise CheckAgain(CHECK_SECONDS)


def grants_for(service: Service, kubernetes: KubernetesGateway | None) -> list[grants.Grant]:
    """Return the grants that were made for a service or its stack; without its cluster, those that it asked for."""
    releases = {service.name, service.namespace} if service.stack_id else {service.name}
    waited = Operation.objects.filter(subject_type="service", subject_id=service.pk, memory__has_key="lacking")
    asked = [
        obj
        for manifest in set(waited.values_list("memory__lacking", flat=True))
        if kubernetes is None or _are_granted(kubernetes, manifest)
        for obj in yaml.safe_load_all(manifest)
    ]
    listed = applied_grants.find(kubernetes, service.cluster, releases) if kubernetes else []
    return sorted({*listed, *grants.among(asked, portal_account(service.cluster)[1])})


def _is_time_left(run: Run) -> bool:
    return run.seconds_spent() < run.checkpoint.get("waiting_from", float("inf")) + LIMIT_SECONDS


def _are_granted(kubernetes: KubernetesGateway, manifest: str) -> bool:
    return all(
        kubernetes.can_i(one.verb, one.group, one.resource, one.namespace or None, one.name)
        for one in grants.permissions_of(manifest)
    )
