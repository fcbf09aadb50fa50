"""Keeps edits and rollbacks of a service from bypassing its gate."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from catalog.rules.guards import GuardRefusal
from catalog.rules.values import find
from services.core.actions.service_choices import Choice
from services.core.models import Service
from services.core.selectors.effective_values import merged
from services.model_releases import selectors
from services.model_releases.rules.traffic import without_sizes

CODE = "model.gated"


def with_current_models(
    service: Service, values: Mapping[str, Any], given: Mapping[str, Any] | None
) -> Mapping[str, Any]:
    """Return the values with the versions that the gate has set, unless `given` names versions."""
    if (given or {}).get("models") or "models" not in service.values or not selectors.settings_of(service):
        return values
    return {**values, "models": service.values["models"]}


def refusals(service: Service, choice: Choice) -> Iterator[GuardRefusal]:
    """Yield why a change of a gated service is refused."""
    if not selectors.settings_of(service):
        return
    values = merged(choice.version, choice.plan, choice.values)
    if without_sizes(values.get("models") or []) != without_sizes(selectors.entries_of(service)):
        detail = (
            "Promotion rules set the versions and their weights. Only their replicas, CPU and memory can be edited."
        )
        way = "Promote a version on the Versions tab, or with `anywhere models promote`."
        yield GuardRefusal(code=CODE, path="models", detail=detail, way=way)
    is_strict = service.organization.needs_second_person
    stays_on = "promotion" in choice.version.definition and find(values, "promotion.model")
    if not stays_on and (is_strict or service.model_versions.exists()):
        detail, way = "The promotion rules of this service cannot be turned off.", "Install another one without them."
        yield GuardRefusal(code=CODE, path="promotion.model", detail=detail, way=way)
    for path in service.version.definition["promotion"].get("protected", []) if is_strict else []:
        if find(choice.values, path) != find(service.values, path):
            detail = (
                f"{path} decides which code answers requests, and the organization requires approval by another member."
            )
            yield GuardRefusal(
                code=CODE, path=path, detail=detail, way="Ask an owner to turn that rule off for the change."
            )
