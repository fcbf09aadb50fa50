"""Errors of promotions."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, NotFoundFault

NO_REGISTRY = "No model registry is bound. Name an installed MLflow service in bindings.mlflow."
NO_MONITORING = "The cluster has no monitoring. Install it on the cluster's page."
STAYS = (
    "Its versions, approvals and images would not be transferred. Install a service with its own promotion rules there."
)
UNWATCHED = "A canary needs monitoring. Install it on the cluster's page, or set promotion.canary.percent to 0."
PAUSED = "Automation is paused."
NOT_APPLIED = "The last change of the service was not applied. Retry it or roll it back."


class ModelVersionNotFound(NotFoundFault):
    """The promotion rules have not seen this version."""

    code = "model.version_not_found"
    title = "There is no such version"


class WrongModelStage(ConflictFault):
    """The request does not apply to the version now."""

    code = "model.wrong_stage"
    title = "This is not possible now"


class ModelRegistryFailed(ConflictFault):
    """The registry is missing, does not answer, or refuses."""

    code = "model.registry_failed"
    title = "The version could not be read from the registry"


class NotMeasured(ConflictFault):
    """Prometheus is missing or does not answer."""

    code = "model.not_measured"
    title = "The model cannot be measured"
