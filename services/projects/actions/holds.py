"""Starts the work that a copy holds back, once it has its own credentials or a member accepts its source's."""

from __future__ import annotations

from contextlib import suppress

from django.db import transaction
from django.db.models import F

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.lib.errors import UserFault
from anywhere.lib.inheritance import Occasion
from anywhere.operations.models import ACTIVE, Operation
from services.core.actions.service_requests import lock_present, request_patch
from services.core.errors import ServiceUninstalled
from services.core.models import Service
from services.projects import errors
from services.projects.actions.parents import request_parent
from services.projects.actions.requests import check_idle, lock_projects
from services.projects.models import CopiedApp, Environment
from services.projects.rules import held_work
from services.projects.selectors import copied_apps


@transaction.atomic
def accept_credentials(environment: Environment, user: User) -> Operation:
    """Return the operation that starts all held work with the credentials that the apps have now."""
    lock_projects(environment.project.organization)
    check_idle(environment)
    apps = filter(None, map(_locked, copied_apps.holding_in(environment)))
    accepted, starts = {}, []
    for app in apps:
        accepted[app.service.name] = copied_apps.unreplaced(app, copied_apps.variables_of(app.service))
        starts += _start(app, user, "Start its paused workloads")
    if not starts:
        raise errors.nothing_held(environment.reference)
    organization = environment.project.organization
    write_audit(organization, user, "environment.accept_credentials", environment.subject, {"accepted": accepted})
    return request_parent(environment, user, "deploy_environment", "Start the paused workloads", starts)


def start_where_replaced() -> None:
    """Start the held work of each app that has changed, and has none of its source's credentials any more."""
    changed = copied_apps.holding().exclude(checked_generation=F("service__generation"))
    for listed in changed.exclude(service__operation__state__in=ACTIVE):
        with suppress(UserFault), transaction.atomic():  # it is suspended or busy, and is tried again
            if (app := _locked(listed)) is None:
                continue
            if copied_apps.unreplaced(app, copied_apps.variables_of(app.service)):
                CopiedApp.objects.filter(pk=app.pk).update(checked_generation=app.service.generation)
            else:
                _start(app, None, "Start its paused workloads: it has its own credentials")


def pass_on(original: Service, heir: Service, occasion: Occasion) -> None:
    """Let a service that is made from a copied app, and so has its values, hold back the same work."""
    if (app := CopiedApp.objects.filter(service=original).first()) is None:
        return
    inherited = CopiedApp.objects.filter(service=heir).first() or CopiedApp(service=heir)
    inherited.given, inherited.credentials, inherited.held = app.given, app.credentials, app.held
    inherited.save()


def _locked(listed: CopiedApp) -> CopiedApp | None:
    """Lock the service, which guards the row, and return the row as it is then; None if it holds nothing back."""
    with suppress(ServiceUninstalled):  # since the list was read; it then holds nothing back
        lock_present(listed.service)
    return copied_apps.holding().filter(pk=listed.pk).first()


def _start(app: CopiedApp, user: User | None, summary: str) -> list[Operation]:
    """Return the change that starts the work; none if people have started all of it by hand."""
    patch = held_work.starting(copied_apps.whole_values(app.service), app.held)
    app.credentials, app.held = [], None
    app.save()
    return [request_patch(app.service, user, summary, lambda _: patch)] if patch else []
