"""Why a promotion or a measurement fails."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.kubernetes.errors import GatewayError
from anywhere.operations.errors import OperationFailed
from services.core.models import Service
from services.standbys.errors import named

NOT_PROMOTED = "The standby was not promoted, and its source is unchanged."
STILL_FENCED = "The standby was not promoted. Its source refuses clients until the portal reaches its servers again."
HALF_PROMOTED = "The source stays suspended, because the standby may already accept writes."
STOPS_LATER = "The former primary has not stopped yet. It is stopped as soon as its cluster allows."
OTHER_SECRETS = "The source has other passwords than the standby. From now on those of the standby apply."
AGAIN = {"action": "standby", "title": "Retry the promotion", "detail": "Fix the cause first."}


def unavailable(service: Service, why: str) -> OperationFailed:
    """Return the failure of a command that could not run, or failed, on the servers of a service."""
    return OperationFailed(
        why, code="standby.unavailable", title=f"{named(service)} is not ready for this", whose="cluster"
    )


def unreachable(service: Service, error: GatewayError) -> OperationFailed:
    """Return the failure of a call to a cluster. It is not tried again, since writes may be paused."""
    return unavailable(service, f"{error.title}: {error.detail}")


def not_ready(service: Service, ready: int, wanted: int) -> OperationFailed:
    """Return the failure for servers that are missing."""
    return unavailable(service, f"{ready} of its {wanted} servers are ready. See its Overview tab for the reason.")


def no_primary(source: Service) -> OperationFailed:
    """Return the failure for a source of which not exactly one server reports a position."""
    return unavailable(source, "It has no primary at the moment.")


def behind(seconds: int) -> OperationFailed:
    """Return the failure of a standby that does not get the source's last commit."""
    detail = (
        f"It still lacks the source's last commit after {seconds} seconds. "
        "Its logs say why. An archive needs the backup storage, and a mirror waits for open transactions."
    )
    return OperationFailed(detail, code="standby.behind", title="The standby does not catch up")


def stopped(error: Mapping[str, Any], kept: str) -> OperationFailed:
    """Return the failure of the whole promotion, from the error document of a step."""
    facts = {key: error[key] for key in ("code", "title", "whose", "cause")}
    return OperationFailed(error["detail"], kept=kept, next=[AGAIN], **facts)
