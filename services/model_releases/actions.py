"""Changes of a version's stage, and what people ask of a gate. The sweep then changes the service to match."""

from __future__ import annotations

from typing import Any

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from services.approvals import actions as approvals
from services.approvals.models import Approval
from services.core.actions.service_requests import lock_present
from services.core.models import Service, Verdict
from services.model_releases import errors, selectors
from services.model_releases.models import OPEN, ModelGate, ModelStage, ModelVersion
from services.model_releases.rules import thresholds


def move(version: ModelVersion, stage: ModelStage, reason: str = "", user: User | None = None) -> None:
    """Save and audit the next stage of a version, whose service is locked."""
    if stage == ModelStage.WAITING:
        version.approval = Approval.objects.create(organization=version.service.organization, digest=version.digest)
    if stage != ModelStage.FAILED:
        version.operation = None
    version.stage, version.reason, version.since, version.generation = stage, reason[:600], timezone.now(), 0
    version.save()
    detail = _detail(version, stage=stage.value, reason=version.reason)
    write_audit(version.service.organization, user, "service.move_model", version.service, detail)


def _detail(version: ModelVersion, **more: str) -> dict[str, Any]:
    return {"model": version.model, "version": version.number, "digest": version.digest, **more}


def check_thresholds(version: ModelVersion) -> str:
    """Set the version's checks by the present thresholds and live version, and return those that fail as text."""
    live, settings = selectors.live_of(version.service), selectors.settings_of(version.service)
    version.checks = thresholds.check(settings["thresholds"], version.metrics, live.metrics if live else {})
    return " ".join(check["text"] for check in version.checks if not check["is_passed"])


@transaction.atomic
def approve(service: Service, user: User, version: int, digest: str, comment: str = "") -> None:
    """Sign off the content with this digest."""
    row = _locked(service, version)
    if row.stage != ModelStage.WAITING or row.approval is None:
        raise _wrong_stage(row, "Only a version that is waiting can be approved.")
    approvals.sign(row.approval, user, digest, comment)
    write_audit(service.organization, user, "service.approve_model", service, _detail(row, comment=comment))


@transaction.atomic
def reject(service: Service, user: User, version: int, comment: str = "") -> None:
    """Stop a version that is not live yet; a canary loses its traffic.

    The live one can be stopped while the service is unhealthy, since no other starts beside pods that keep failing.
    """
    row = _locked(service, version)
    if row.stage == ModelStage.LIVE and row.service.verdict in (Verdict.FAILED, Verdict.DEGRADED):
        if candidate := selectors.candidate_of(row.service):
            raise _wrong_stage(candidate, "Reject it first.")
        ModelGate.objects.filter(service=service).update(weights={})
    elif row.stage not in OPEN:
        raise _wrong_stage(row, "Only a version that is being promoted can be rejected. Promote another to replace it.")
    move(row, ModelStage.REJECTED, f"Rejected by {user.email}. {comment}".strip(), user)


@transaction.atomic
def promote(service: Service, user: User, version: int) -> None:
    """End a canary early, return to a version that has been live, or check any other against the rules again."""
    row = _locked(service, version)
    if row.stage == ModelStage.CANARY:
        move(row, ModelStage.PROMOTING, "The canary was ended early.", user)
    elif row.stage in (*OPEN, ModelStage.LIVE):
        raise _wrong_stage(row, "It needs approval." if selectors.approvals_missing(row) else "There is nothing to do.")
    elif row.was_live:
        if candidate := selectors.candidate_of(row.service):
            raise _wrong_stage(candidate, "Reject it first, or wait until it is live.")
        move(row, ModelStage.BUILDING, "It has been live before.", user)
    elif failed := check_thresholds(row):
        raise errors.WrongModelStage(f"Version {version} does not meet the thresholds: {failed}")
    else:
        move(row, ModelStage.WAITING if row.digest else ModelStage.CHECKING, user=user)


def _locked(service: Service, number: int) -> ModelVersion:
    version = lock_present(service).model_versions.filter(number=number).order_by("-created_at").first()
    if version is None:
        raise errors.ModelVersionNotFound(f"{service.name} has not seen a version {number}.")
    return version


def _wrong_stage(version: ModelVersion, advice: str) -> errors.WrongModelStage:
    stage = version.get_stage_display().lower()
    return errors.WrongModelStage(f"Version {version.number} is in the stage “{stage}”. {advice}")
