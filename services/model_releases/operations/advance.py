"""Moves the versions of a service through their stages, and changes the service's traffic to match.

Stage, audit entry and operation are written in one transaction, so a lost worker leaves nothing half done.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import transaction

from anywhere.lib.errors import AppError
from anywhere.operations.models import ACTIVE, Operation, State
from services.core.actions.service_choices import validated_choice
from services.core.actions.service_requests import lock_present
from services.core.models import Service
from services.core.selectors.effective_values import masked_values
from services.metrics.selectors.monitoring import endpoint_of
from services.model_releases import errors, selectors
from services.model_releases.actions import check_thresholds, move
from services.model_releases.models import ModelGate, ModelStage, ModelVersion
from services.model_releases.operations import prepare, retrain, routing
from services.model_releases.operations.measurements import pods_pattern
from services.model_releases.rules import canary, traffic
from services.model_releases.rules.canary import ServedRequests
from services.policies.selectors import pauses


@dataclass
class GateFacts:
    """What was read from the cluster."""

    found: dict[str, Any] = field(default_factory=dict)  # the fields of a new version
    served: dict[UUID, tuple[ServedRequests, ServedRequests]] = field(default_factory=dict)  # a canary's, the others'
    drifting: list[str] = field(default_factory=list)
    unmeasured: str = ""  # why Prometheus gave nothing
    problem: str = ""


@transaction.atomic
def advance(service: Service, facts: GateFacts | None, now: datetime) -> None:
    """Take the steps that are due. A pause of automation holds back all that gives a new version traffic."""
    service = lock_present(service)
    if service.suspension or not selectors.settings_of(service):
        return
    gate = ModelGate.objects.select_for_update().get(service=service)
    gate.service = service
    is_paused = pauses(service.organization_id, service.cluster_id).exists()
    if facts and (found := facts.found):
        key = {"model": found["model"], "registered": found["registered"]}
        service.model_versions.get_or_create(**key, defaults={**found, "since": now})
    for version in service.model_versions.filter(stage=ModelStage.CHECKING).order_by("created_at"):
        _check(version)
    if candidate := selectors.candidate_of(service) or (None if is_paused else _admit(service)):
        _advance_candidate(gate, candidate, facts, now, is_paused and not candidate.was_live)
    routing.reconcile(gate, now)
    if facts:
        is_stuck = not routing.is_busy(service) and not routing.is_applied(service)
        gate.problem = errors.NOT_APPLIED if is_stuck else facts.problem or _why_unwatched(candidate, facts)
        gate.problem_since = (gate.problem_since or now) if gate.problem else None
        gate.problem = gate.problem or (errors.PAUSED if is_paused else "")
        gate.retraining_note = (facts.unmeasured or retrain.consider(service, facts.drifting, now, is_paused))[:600]
    gate.save()


def _why_unwatched(candidate: ModelVersion | None, facts: GateFacts) -> str:
    if candidate is None:
        return ""
    return errors.UNWATCHED if candidate.reason == errors.UNWATCHED else facts.unmeasured


def _check(version: ModelVersion) -> None:
    if failed := check_thresholds(version):
        move(version, ModelStage.REJECTED, failed)
    elif _is_prepared(version):
        service = version.service
        values = {**masked_values(service), "models": [{**version.entry, "version": version.name, "weight": 0}]}
        try:
            validated_choice(service.version, service.plan, values, service.secrets)
        except AppError as refusal:
            version.digest = ""  # so that another attempt checks it again
            move(version, ModelStage.FAILED, f"The package cannot serve it. {refusal.detail}")
        else:
            move(version, ModelStage.WAITING)


def _is_prepared(version: ModelVersion) -> bool:
    """Return whether the operation of the version's stage has succeeded; start it, or record its failure."""
    if version.operation is None:
        prepare.request(version)
    elif version.operation.state == State.SUCCEEDED:
        version.refresh_from_db(fields=["digest", "requirements", "entry"])  # it may have ended just now
        return True
    elif version.operation.state not in ACTIVE:
        move(version, ModelStage.FAILED, _failure(version.operation))
    return False


def _failure(operation: Operation | None) -> str:
    error = operation.error if operation else None
    return f"{error['title']}. {error.get('detail', '')}" if error else "Its operation was cancelled."


def _admit(service: Service) -> ModelVersion | None:
    """Return the newest approved version as the candidate. Thresholds and live version may have changed since."""
    for version in service.model_versions.filter(stage=ModelStage.WAITING).order_by("-created_at"):
        if version.model != selectors.settings_of(service)["model"]:
            move(version, ModelStage.SUPERSEDED, "The promotion rules now follow another model.")
        elif selectors.approvals_missing(version):
            continue
        elif failed := check_thresholds(version):
            move(version, ModelStage.REJECTED, failed)
        else:
            move(version, ModelStage.BUILDING)
            return version
    return None


def _advance_candidate(
    gate: ModelGate, version: ModelVersion, facts: GateFacts | None, now: datetime, is_paused: bool
) -> None:
    service = gate.service
    if version.stage == ModelStage.BUILDING:
        if _is_prepared(version) and routing.is_settled(gate):
            _start(gate, version)
    elif not version.generation:
        return
    elif version.stage == ModelStage.CANARY and (worse := _why_worse(version, facts)):
        move(version, ModelStage.ROLLED_BACK, worse)
    elif service.applied_generation < version.generation:
        if not routing.is_busy(service):
            version.operation = service.operation
            move(version, ModelStage.FAILED, _failure(service.operation))
    elif version.stage == ModelStage.PROMOTING:
        _make_live(gate, version)
    elif version.stage == ModelStage.STARTING and not is_paused:
        _give_traffic(gate, version)
    elif facts and not is_paused:
        _end_canary_when_due(version, facts, now)


def _start(gate: ModelGate, version: ModelVersion) -> None:
    entries = selectors.entries_of(gate.service)
    is_taken = any(entry["version"] == str(version.number) for entry in entries)
    version.entry["version"] = f"{version.number}-{version.pk.hex[:4]}" if is_taken else str(version.number)
    gate.weights = traffic.weights_of(entries)
    move(version, ModelStage.STARTING)


def _give_traffic(gate: ModelGate, version: ModelVersion) -> None:
    settings = selectors.settings_of(gate.service)["canary"]
    if version.was_live or not gate.weights or not settings["percent"]:
        move(version, ModelStage.PROMOTING)
    elif endpoint_of(gate.service.cluster) or not settings["requests"]:
        move(version, ModelStage.CANARY)
    else:
        version.reason = errors.UNWATCHED
        version.save(update_fields=["reason"])


def _why_worse(version: ModelVersion, facts: GateFacts | None) -> str:
    """Return why a canary must go. A pod that crashes counts no failures, so its restarts are a reason too."""
    pods = pods_pattern(version.service, [version.name])
    restarts = version.service.sightings.filter(kind="restart", at__gte=version.since, object__regex=f"{pods}$")
    if restart := restarts.first():
        return restart.message
    return canary.why_worse(*facts.served[version.pk]) if facts and version.pk in facts.served else ""


def _end_canary_when_due(version: ModelVersion, facts: GateFacts, now: datetime) -> None:
    settings = selectors.settings_of(version.service)["canary"]
    own, stable = facts.served.get(version.pk, (ServedRequests(), ServedRequests()))
    began = (version.operation.finished_at if version.operation else None) or version.since
    ends, answered = began + timedelta(minutes=settings["minutes"]), int(own.requests - own.failures)
    if canary.is_silent(own, stable, settings["percent"], now - began):
        move(version, ModelStage.ROLLED_BACK, f"It answered no request, and the live version {stable.requests:.0f}.")
        return
    if now >= ends and answered >= settings["requests"]:
        result = f"answered {answered} requests, and was not worse" if answered else "was not measured"
        move(version, ModelStage.PROMOTING, f"As a canary it {result}.")
        return
    progress = f"It has answered {answered} requests, and needs {settings['requests']}."
    version.reason = facts.unmeasured or progress + (f" It runs until {ends:%H:%M} UTC." if now < ends else "")
    version.save(update_fields=["reason"])


def _make_live(gate: ModelGate, version: ModelVersion) -> None:
    replaced = f"Version {version.number} was promoted."
    if live := selectors.live_of(gate.service):
        move(live, ModelStage.RETIRED, replaced)
    for older in gate.service.model_versions.filter(stage=ModelStage.WAITING, created_at__lt=version.created_at):
        move(older, ModelStage.SUPERSEDED, replaced)
    version.was_live, gate.weights = True, {version.name: 100}
    move(version, ModelStage.LIVE, version.reason)
