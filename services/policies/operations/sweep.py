"""Evaluates the policies that are due, cluster by cluster.

A worker claims policies by moving their next evaluation ahead, so those of a lost worker come due again. It decides
without a lock, since that may wait for the cluster. Operation, action and the policy's new state are then written in
one transaction, and only if neither the policy nor its service has changed meanwhile.
"""

from __future__ import annotations

import json
import logging
import time
from collections.abc import Mapping
from contextlib import ExitStack
from datetime import datetime, timedelta
from functools import cache
from typing import Any
from uuid import UUID

from django.db import connection, transaction
from django.db.models import F, OuterRef, Prefetch, QuerySet, Subquery

from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.errors import GatewayError
from anywhere.lib import redact
from anywhere.lib.errors import AppError
from anywhere.operations.models import ACTIVE, Operation, State
from catalog.models import Version
from services.core import extensions
from services.core.actions.service_requests import lock_present
from services.core.errors import ServiceUninstalled
from services.core.models import Service
from services.core.operations.apply.apply_desired_state import UNUSED_OF_VERSION
from services.policies import registry, selectors
from services.policies.models import Action, Policy
from services.policies.registry import Decision, Situation

logger = logging.getLogger(__name__)

MAX_FAILURES = 3
BATCH = 200
BATCH_SECONDS = 60
CLAIM = timedelta(minutes=2)
WHILE_BUSY = timedelta(seconds=10)
BACKOFF = timedelta(minutes=5)  # doubles with each failure in a row
MAX_DOUBLINGS = 6
BUSY = "Waiting for the operation that is running."
UNUSED_OF_SERVICE = ("secrets_blob", "rendered_secrets_blob", "binding", "data_kept", "labels")
SAVE_STATES = f"""
    UPDATE {Policy._meta.db_table} AS policy SET next_at = state.next_at, note = state.note, memory = state.memory
    FROM jsonb_to_recordset(%s) AS state (id uuid, epoch bigint, next_at timestamptz, note text, memory jsonb)
    WHERE policy.id = state.id AND policy.epoch = state.epoch
"""


def due_clusters(now: datetime) -> list[tuple[UUID, UUID]]:
    """Return (organization, cluster) of the clusters that have policies to evaluate."""
    return list(selectors.due(now).values_list("service__organization", "service__cluster").distinct())


def sweep(cluster_id: UUID, now: datetime) -> bool:
    """Evaluate one batch of the cluster's due policies, and return whether more may be due."""
    policies = _claim(cluster_id, now)
    if not policies:
        return False
    cluster, ends = policies[0].service.cluster, time.monotonic() + BATCH_SECONDS
    shared: dict[str, Any] = {}
    is_paused = selectors.pauses(cluster.organization_id, cluster_id).exists()
    idle: dict[Policy, Decision] = {}
    with ExitStack() as stack:
        connect = cache(
            lambda: stack.enter_context(open_cluster(access_of(cluster), cancelled=lambda: time.monotonic() > ends))
        )
        for policy in policies:
            if time.monotonic() > ends:
                break
            try:
                if decision := _evaluate(Situation(policy, now, connect, shared, is_paused)):
                    idle[policy] = decision
            except Exception:
                logger.exception("policy.stuck", extra={"policy": str(policy.pk)})
    _save_states(idle)
    return len(policies) == BATCH


@transaction.atomic
def _claim(cluster_id: UUID, now: datetime) -> list[Policy]:
    due = selectors.due(now).filter(service__cluster=cluster_id).select_for_update(of=("self",), skip_locked=True)
    ids = list(due.order_by("next_at").values_list("pk", flat=True)[:BATCH])
    if not ids:
        return []
    rows = Policy.objects.filter(pk__in=ids)
    latest = Subquery(Service.objects.filter(pk=OuterRef("service")).values("operation"))
    rows.update(next_at=now + CLAIM, epoch=F("epoch") + 1, seen_operation=latest)
    return list(
        rows.select_related("service")
        .defer(*(f"service__{name}" for name in UNUSED_OF_SERVICE))
        .annotate(service_state=F("service__operation__state"), stack_state=F("service__stack__operation__state"))
        .annotate(parent_state=F("service__operation__parent__state"))
        .annotate(service_idle_since=F("service__operation__finished_at"))
        .prefetch_related(
            Prefetch("service__version", Version.objects.defer(*UNUSED_OF_VERSION, "schema")),
            Prefetch("service__cluster", Cluster.objects.all()),
            Prefetch("pending", Operation.objects.only("state", "error")),
        )
    )


def _evaluate(situation: Situation) -> Decision | None:
    """Carry out what the policy decides; return a decision that only changes the policy's state, for `_save_states`."""
    policy, now = situation.policy, situation.now
    if (pending := policy.pending) is not None:
        if pending.state in ACTIVE:
            return Decision(now + WHILE_BUSY, policy.note)
        if not _finish_pending(policy, pending, now):
            return None
    if {policy.service_state, policy.stack_state, policy.parent_state} & set(ACTIVE):  # type: ignore[attr-defined]
        return Decision(now + WHILE_BUSY, BUSY)
    kind = registry.kinds()[policy.kind]
    try:
        decision = kind.withdraw(situation) if policy.is_leaving else kind.decide(situation)
    except (GatewayError, ClusterNotReady) as error:
        decision = Decision(now + CLAIM, f"The cluster could not be read: {redact.text(error.detail, limit=200)}")
    if decision is None:
        _claimed(policy).delete()
    elif decision.request or decision.reason:
        _act(policy, decision, now, despite_pause=kind.acts_in_cluster and (policy.is_leaving or situation.is_paused))
    else:
        return decision
    return None


def _save_states(decisions: Mapping[Policy, Decision]) -> None:
    """Write the new state of the policies that are still claimed, in one statement; `bulk_update` is far slower."""
    rows = [{"id": one.pk, "epoch": one.epoch, **_state_after(one, decision)} for one, decision in decisions.items()]
    with connection.cursor() as cursor:
        cursor.execute(SAVE_STATES, [json.dumps(rows, default=str)])


def _claimed(policy: Policy) -> QuerySet[Policy]:
    """Return the policy's row, unless a person or another worker has taken it since the claim."""
    return Policy.objects.filter(pk=policy.pk, epoch=policy.epoch)


def _state_after(policy: Policy, decision: Decision) -> dict[str, Any]:
    memory = policy.memory if decision.memory is None else dict(decision.memory)
    return {"next_at": decision.next_at, "note": decision.note[:300], "memory": memory}


def _finish_pending(policy: Policy, operation: Operation, now: datetime) -> bool:
    """Record how the policy's operation ended, and return whether the policy may decide now."""
    if operation.state == State.FAILED:
        _fail(policy, (operation.error or {}).get("title", "The operation failed"), now)
        return False
    if operation.state != State.SUPERSEDED:
        policy.memory = policy.pending_memory
    if operation.state == State.SUCCEEDED:
        policy.failures = 0
    return bool(_claimed(policy).update(pending=None, memory=policy.memory, failures=policy.failures))


def _fail(policy: Policy, cause: str, now: datetime) -> None:
    failures = policy.failures + 1
    _claimed(policy).update(
        pending=None,
        failures=failures,
        note=f"{cause.rstrip('.')}."[:300],
        next_at=now + BACKOFF * 2 ** min(policy.failures, MAX_DOUBLINGS),
        stopped_at=now if failures >= MAX_FAILURES and registry.kinds()[policy.kind].stops_after_failures else None,
    )


@transaction.atomic
def _act(policy: Policy, decision: Decision, now: datetime, *, despite_pause: bool = False) -> None:
    try:
        service = lock_present(policy.service)
    except ServiceUninstalled:
        return
    if not _claimed(policy).select_for_update().exists():
        return
    if not _may_act(policy, service, despite_pause):
        _claimed(policy).update(next_at=now + WHILE_BUSY)
        return
    action = Action(service=service, policy=policy, kind=policy.kind, at=now, reason=decision.reason)
    state = _state_after(policy, decision)
    if decision.request is None:
        action.outcome = decision.outcome
        _claimed(policy).update(**state)
    else:
        try:
            with transaction.atomic():
                action.operation = operation = decision.request(service)
        except AppError as refusal:
            action.outcome, action.reason = "refused", f"{decision.reason} {refusal.detail}"
            _fail(policy, refusal.detail or refusal.title, now)
        else:
            Operation.objects.filter(pk=operation.pk).update(policy=policy.pk)
            _claimed(policy).update(
                next_at=now + WHILE_BUSY,
                note=state["note"],
                pending=operation,
                pending_memory=state["memory"],
                seen_operation=service.operation_id,
            )
    action.reason = action.reason[:600]
    action.save(force_insert=True)


def _may_act(policy: Policy, service: Service, despite_pause: bool) -> bool:
    """Return whether the locked service is still the one that was judged, is idle, and automation is not paused."""
    judged = policy.service
    return (
        (service.generation, service.operation_id) == (judged.generation, judged.operation_id)
        and not selectors.operations(service).filter(state__in=ACTIVE).exists()
        and not any(holds(service, policy.kind) for holds in extensions.POLICY_HOLDS)
        and (despite_pause or not selectors.pauses(service.organization_id, service.cluster_id).exists())
    )
