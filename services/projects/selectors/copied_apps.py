"""Reads about the variables of apps, and about the work that their copies hold back."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from catalog.rules.schema import generated_secrets
from catalog.rules.values import insert_secrets
from services.core.models import Revision, Service, ServiceState
from services.core.selectors.effective_values import merged_values
from services.projects.models import CopiedApp, Environment
from services.projects.rules import copied_variables, held_work
from services.projects.rules.copied_variables import Variable


@dataclass(frozen=True)
class Hold:
    """The work of an app that waits, and the names of its source's credentials that it still has."""

    service: str
    credentials: list[str]
    work: list[str]


def variables_of(state: Service | Revision) -> dict[str, Variable]:
    """Return the variables that people gave an app."""
    return copied_variables.read(state.values, state.secrets or {}, dict(generated_secrets(state.version.schema)))


def secret_names(apps: Iterable[Service]) -> set[str]:
    """Return the name of each secret of these apps, both as NAME and as SERVICE/NAME."""
    return {
        scoped
        for app in apps
        for name, variable in variables_of(app).items()
        if variable.table == copied_variables.SECRET
        for scoped in (name, f"{app.name}/{name}")
    }


def whole_values(service: Service) -> dict[str, Any]:
    """Return the merged values with their secrets."""
    return insert_secrets(merged_values(service), service.secrets or {})


def holding() -> QuerySet[CopiedApp]:
    """Return the copied apps that hold work back."""
    rows = CopiedApp.objects.filter(held_blob__isnull=False, service__state=ServiceState.PRESENT)
    return rows.select_related("service__version").order_by("service__name")


def holding_in(environment: Environment) -> QuerySet[CopiedApp]:
    """Return the apps of an environment that hold work back."""
    return holding().filter(service__cluster=environment.cluster_id, service__namespace=environment.namespace)


def unreplaced(app: CopiedApp, variables: copied_variables.Variables) -> list[str]:
    """Return the credentials of its source that are among these variables, and that nobody has accepted."""
    now, given = copied_variables.digests(variables), app.given
    return [name for name in app.credentials if now.get(name) == given[name]]


def holds_in(environment: Environment) -> list[Hold]:
    """Return what waits in an environment."""
    holds = (
        Hold(
            app.service.name,
            unreplaced(app, variables_of(app.service)),
            held_work.titles(held_work.remaining(whole_values(app.service), app.held)),
        )
        for app in (holding_in(environment) if environment.is_copy else ())
    )
    return [hold for hold in holds if hold.work]
