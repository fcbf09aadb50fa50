"""Health of CustomResourceDefinition and APIService, and the generic rule for unknown kinds."""

from __future__ import annotations

from datetime import datetime

from anywhere.kubernetes.health.sentences import sentence
from anywhere.kubernetes.health.verdicts import DEGRADED, FAILED, HEALTHY, PROGRESSING, Health
from anywhere.kubernetes.objects import Raw, condition, is_condition_true, mappings_at, number_at, text_at, value_at


def definition(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a CustomResourceDefinition."""
    if is_condition_true(obj, "Terminating"):
        return Health(PROGRESSING, "kind.terminating", "The CRD is being removed.")
    names = condition(obj, "NamesAccepted")
    if names.get("status") == "False":
        return Health(FAILED, "kind.names_refused", sentence(text_at(names, "message")))
    if is_condition_true(obj, "NonStructuralSchema"):
        return Health(DEGRADED, "kind.bad_schema", sentence(text_at(condition(obj, "NonStructuralSchema"), "message")))
    if is_condition_true(obj, "Established"):
        return Health(HEALTHY)
    return Health(PROGRESSING, "kind.installing", "The CRD is being added to the cluster.")


def api_service(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of an APIService."""
    if is_condition_true(obj, "Available"):
        return Health(HEALTHY)
    return Health(PROGRESSING, "api.unavailable", sentence(text_at(condition(obj, "Available"), "message")))


def generic(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of an object of any kind by common controller conventions; healthy without a status."""
    observed = value_at(obj, "status", "observedGeneration")
    if isinstance(observed, int) and observed != number_at(obj, "metadata", "generation"):
        return Health(PROGRESSING, "object.not_observed", "Its controller has not observed the change yet.")
    if not mappings_at(obj, "status", "conditions"):
        return Health(HEALTHY)
    if is_condition_true(obj, "Stalled"):
        return Health(FAILED, "object.stalled", sentence(text_at(condition(obj, "Stalled"), "message")))
    if is_condition_true(obj, "Reconciling"):
        return Health(PROGRESSING, "object.reconciling", sentence(text_at(condition(obj, "Reconciling"), "message")))
    ready = condition(obj, "Ready") or condition(obj, "Available")
    if ready and ready.get("status") != "True":
        return Health(PROGRESSING, "object.not_ready", sentence(text_at(ready, "message") or text_at(ready, "reason")))
    return Health(HEALTHY)
