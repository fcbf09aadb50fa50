"""Brings the changes of its source's variables to a copied app."""

from __future__ import annotations

from typing import Any

from services.core.models import Service
from services.core.rules.values.edits import patched
from services.projects.models import CopiedApp
from services.projects.rules import copied_variables, held_work
from services.projects.selectors import copied_apps
from services.projects.selectors.environment_plans import VariablesPlan


def follow(service: Service, planned: VariablesPlan) -> dict[str, Any]:
    """Record what the locked service is given now, and return the merge patch that the caller has to request.

    Variables that somebody has changed in the copy stay. A credential that is new to the copy holds its work back.
    """
    app = CopiedApp.objects.filter(service=service).first() or _from_history(service)
    present, before, given = copied_apps.variables_of(service), app.given, copied_variables.digests(planned.variables)
    variables = copied_variables.followed(present, planned.variables, before)
    patch: dict[str, Any] = dict(copied_variables.patch(present, variables))
    app.credentials = [
        name for name in planned.unaccepted if name in app.credentials or before.get(name) != given[name]
    ]
    app.given, values = given, copied_apps.whole_values(service)
    held: held_work.HeldWork = app.held or held_work.HeldWork()
    unreplaced, starting = copied_apps.unreplaced(app, variables), held_work.starting(values, held)
    if any(before.get(name) != given[name] for name in unreplaced):
        work = held_work.of_values(patched(values, starting))
        patch |= held_work.holding(values, work)
        app.held = work or None
    elif not unreplaced:
        patch |= starting
        app.held = None
    app.save()
    return patch


def _from_history(service: Service) -> CopiedApp:
    """Return the row for an app that an earlier version of the portal has copied."""
    app = CopiedApp(service=service)
    app.given = copied_variables.digests(
        copied_apps.variables_of(service.revisions.order_by("number").first() or service)
    )
    return app
