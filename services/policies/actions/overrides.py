"""The edits that policies request: a value over the person's, which is remembered."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.operations.models import Operation
from catalog.rules.values import find
from services.core.actions.service_choices import check_guards, choice_after_change
from services.core.actions.service_requests import save_choice, start_operation
from services.core.models import Service
from services.core.selectors.effective_values import merged_values
from services.policies import selectors
from services.policies.models import Override, Policy


def request_override(
    service: Service,
    policy: Policy,
    path: str,
    body: Mapping[str, Any],
    kind: str,
    summary: str,
    extra: Mapping[str, Any] | None = None,
) -> Operation:
    """Return the operation that changes one value of a locked service, with the checks of a person's change.

    `body` is the change as `choice_after_change` takes it.
    """
    earlier = next((row for row in selectors.overrides(service) if row.path == path), None)
    own = earlier.own if earlier else find(merged_values(service), path)
    choice = choice_after_change(service, body)
    check_guards(service, choice)
    changes = save_choice(service, choice)
    chosen = {"kind": policy.kind, "value": find(service.values, path), "own": own, "generation": service.generation}
    Override.objects.update_or_create(service=service, path=path, defaults=chosen)
    return start_operation(service, None, kind, summary, extra, changes=changes)
