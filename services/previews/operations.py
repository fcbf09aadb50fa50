"""Brings a preview one step closer to its pull request."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from celery import current_app
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.accounts import access
from anywhere.lib.errors import UserFault
from anywhere.operations import backlog
from anywhere.operations.models import ACTIVE, Operation, State
from catalog.rules.values import find, overlay
from services.core.actions.service_requests import lock_present, request_patch
from services.core.models import Service
from services.previews import actions, errors, reporting, selectors
from services.previews.models import Preview, PreviewSettings
from services.projects.actions.copying import request_copy
from services.projects.actions.following import follow
from services.projects.actions.parents import request_parent
from services.projects.actions.removing import request_removal
from services.projects.actions.requests import lock_projects
from services.projects.models import Environment
from services.projects.rules.copied_variables import COMMIT, PULL_REQUEST
from services.projects.selectors import project_details as projects
from services.projects.selectors.environment_plans import CopyOptions, plan_copy

SOON, LATER, AFTER_FAILURE = timedelta(0), timedelta(seconds=30), timedelta(minutes=5)
ADVANCE_TASK = "previews.advance"
LAST_REPORT = timedelta(days=1)  # so long after its expiry, a git host is still asked to end a status


def due(now: datetime) -> list[tuple[UUID, UUID]]:
    """Return (organization, preview) of those that may have a step to take."""
    return list(Preview.objects.filter(Q(due_at__lte=now) | Q(settings=None)).values_list("organization", "pk"))


def queue(preview: Preview) -> None:
    """Have a worker advance the preview without waiting for the next sweep."""
    backlog.add(current_app.signature(ADVANCE_TASK), [(preview.organization_id, preview.pk)])


def advance(preview_id: UUID) -> None:
    """Take the preview's next step, and report its state."""
    if preview := take_step(preview_id):
        reporting.report(preview)


@transaction.atomic
def take_step(preview_id: UUID) -> Preview | None:
    """Take the preview's next step, or save why it has to wait. It stays due until its state is reported."""
    if (known := Preview.objects.filter(pk=preview_id).first()) is None:
        return None
    lock_projects(known.organization)
    if (preview := selectors.previews().select_for_update(of=("self",)).filter(pk=preview_id).first()) is None:
        return None
    now = timezone.now()
    kept_until = preview.expires_at + LAST_REPORT if preview.unfinished_commit else preview.expires_at
    if not preview.environment and (kept_until <= now or not preview.settings):
        preview.delete()  # not when it is closed: a late event would bring it back
        return None
    try:
        with transaction.atomic():
            wait, preview.problem = _request_next(preview), ""
    except UserFault as refusal:
        preview.refresh_from_db()
        wait, preview.problem = LATER, refusal.detail
    if reporting.unreported(preview):
        wait = min(LATER if wait is None else wait, LATER) if preview.report_problem else SOON
    preview.due_at = preview.expires_at if wait is None else now + wait
    preview.save()
    if preview.environment_id:
        Environment.objects.filter(pk=preview.environment_id).update(expires_at=preview.expires_at)
    return preview


def _request_next(preview: Preview) -> timedelta | None:
    """Request what is next, and return when to look again; None if only an event or the expiry changes anything."""
    environment, row = preview.environment, preview.settings
    last = environment.operation if environment else None
    is_wanted = selectors.is_wanted(preview)
    if environment and last and last.kind == "remove_environment":  # one by a person lasts until the next commit
        if last.finished_at and timezone.now() < last.finished_at + AFTER_FAILURE:
            return AFTER_FAILURE
        if last.finished_at:
            request_removal(environment, None)
        return SOON
    if environment and (not is_wanted or _is_outdated(preview, environment)):
        request_removal(environment, None)
        _mute(preview, timezone.now() + AFTER_FAILURE)
        preview.deployed_commit = ""
        return SOON
    if last and last.state in ACTIVE:
        return SOON
    if not (is_wanted and row) or preview.needs_permission or preview.deployed_commit == preview.commit:
        return None
    owner, organization = row.requested_by, preview.organization
    if not access.may(owner, organization, "change") or access.limit_of(owner, organization):
        raise errors.without_owner()
    if environment:
        _deploy(preview, row, environment)
    else:
        _create(preview, row)
    preview.deployed_commit = preview.commit
    _mute(preview, preview.expires_at + AFTER_FAILURE)
    return SOON


def _mute(preview: Preview, until: datetime) -> None:
    """Keep the preview's alerts from the channels: a broken pull request is no reason to wake anybody."""
    assert preview.environment
    reason = f"The preview {preview.environment.reference}"
    for service in projects.services_in(preview.environment.cluster_id, preview.environment.namespace):
        preview.organization.mutes.update_or_create(service=service.pk, reason=reason, defaults={"until": until})


def _gets_secrets(preview: Preview) -> bool:
    return not preview.is_unread or preview.is_trusted


def _is_outdated(preview: Preview, environment: Environment) -> bool:
    """Return whether the environment has to be made anew: it is not whole, or has more or less than it should."""
    last, row = environment.operation, preview.settings
    is_next = preview.deployed_commit != preview.commit and not preview.needs_permission
    is_broken = last is not None and last.kind == "copy_environment" and last.state not in (*ACTIVE, State.SUCCEEDED)
    if (is_next and is_broken) or row is None or preview.has_secrets != _gets_secrets(preview):
        return True
    return _lasting(preview.options) != _lasting(_settings_for(preview, row))


def _settings_for(preview: Preview, row: PreviewSettings) -> dict[str, Any]:
    return row.options if _gets_secrets(preview) else {**row.options, "fork_variables": row.fork_variables}


def _lasting(options: dict[str, Any]) -> dict[str, Any]:
    """Return the options that only a new environment can change, without those that earlier versions did not store."""
    return {"data_of": [], "empty": [], **options, "accept_credentials": None}


def _copy_options(preview: Preview, row: PreviewSettings) -> CopyOptions:
    """Return what the preview gets. With the git login, a fork's submodules could read other repositories."""
    options = actions.options_of(row)
    if _gets_secrets(preview):
        return options
    return CopyOptions(
        secrets=options.secrets,
        accept_credentials=options.accept_credentials,
        variables=options.variables,
        is_trusted=False,
        chosen_variables=row.fork_variables,
        has_git_login=not preview.is_fork,
    )


def _commit_patch(preview: Preview) -> dict[str, Any]:
    variables = {COMMIT: preview.commit, PULL_REQUEST: str(preview.number)}
    return {"source": {"git": {"ref": preview.commit}}, "env": variables}


def _create(preview: Preview, row: PreviewSettings) -> None:
    source, name = row.source, f"pr-{preview.number}"
    if row.source_cluster != source.cluster_id:
        raise errors.source_moved(source.reference)
    if row.previews.exclude(environment=None).count() >= row.limit:
        raise errors.at_limit(row.limit)
    if source.project.environments.filter(name=name).exists():  # of another repository or source
        name = f"{name}-{preview.pk.hex[:4]}"
    preview.has_secrets, preview.options = _gets_secrets(preview), _settings_for(preview, row)
    options = _copy_options(preview, row)
    patches: dict[str, Any] = {
        one.name: {"sleep": {"enabled": True}}
        for one in projects.graph_of(source)
        if projects.is_app(one) and find(one.version.values, "sleep.enabled") is not None
    }
    for app in selectors.apps_from_git(source, preview.paths):
        patches[app.name] = patches.get(app.name, {}) | _commit_patch(preview)
        if not preview.has_secrets:
            patches[app.name]["source"]["buildSecrets"] = None
    assert row.requested_by
    copy = request_copy(source, row.requested_by, name, actions.cluster_of(row), "", replace(options, patches=patches))
    preview.environment = copy.environment
    _apps(preview, copy.environment)


def _apps(preview: Preview, environment: Environment) -> list[Service]:
    """Return the apps that run the pull request's code. Without one, a ready preview would prove nothing."""
    if apps := selectors.apps_from_git(environment, preview.paths):
        return apps
    raise errors.without_app(preview.repository)


def _deploy(preview: Preview, row: PreviewSettings, environment: Environment) -> None:
    """Deploy the commit, and bring to each app the changes of its source's variables."""
    if row.source_cluster != row.source.cluster_id:
        raise errors.source_moved(row.source.reference)
    options = replace(_copy_options(preview, row), data=False, data_of=(), scrub={})
    planned = plan_copy(row.source, environment.cluster, environment.namespace, options)
    variables = {copy.source.name: copy.variables for copy in planned}
    of_request, summary, changes = _apps(preview, environment), f"Deploy {preview.commit[:7]}", []
    for service in projects.services_in(environment.cluster_id, environment.namespace):
        wanted = None if service.suspension else variables.get(service.name)
        patch = follow(lock_present(service), wanted) if wanted else {}
        if service in of_request:
            changes.append(_request_change(service, row, summary, overlay([patch, _commit_patch(preview)])))
        elif patch:
            changes.append(_request_change(service, row, f"Apply the variables of {row.source.reference}", patch))
    request_parent(environment, row.requested_by, "deploy_environment", summary, changes)


def _request_change(service: Service, row: PreviewSettings, summary: str, patch: dict[str, Any]) -> Operation:
    return request_patch(service, row.requested_by, summary, lambda _: patch)
