"""Reads about previews."""

from __future__ import annotations

from collections.abc import Sequence

from django.db.models import F, Q, QuerySet
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.operations.models import ACTIVE, State
from catalog.rules.values import find
from services.core.models import Service
from services.previews.models import Preview, PreviewSettings
from services.previews.rules.statuses import STATUSES, is_repository
from services.projects.models import Environment
from services.projects.selectors import project_details as projects

STATES = [*STATUSES, "removing", "removed"]
UNREAD = Q(is_fork=True) | Q(is_bot=True)


def settings_of(source: Environment) -> PreviewSettings:
    """Return how an environment is copied for pull requests, or the defaults."""
    return PreviewSettings.objects.filter(source=source).first() or PreviewSettings(source=source)


def previews() -> QuerySet[Preview]:
    """Return the known pull requests, newest first."""
    rows = Preview.objects.select_related("settings__source__project", "environment__operation", "environment__project")
    return rows.order_by("-created_at")


def waiting_for_permission(organization: Organization) -> QuerySet[Preview]:
    """Return the open pull requests whose newest commit no member has allowed yet."""
    rows = previews().filter(UNREAD, organization=organization, settings__enabled=True, is_open=True)
    return rows.filter(expires_at__gt=timezone.now()).exclude(allowed_commit=F("commit"))


def git_url(service: Service) -> str:
    """Return the repository of an app; "" for any other service."""
    return str(find(service.values, "source.git.url") or "") if projects.is_app(service) else ""


def apps_from_git(environment: Environment, paths: Sequence[str] = ()) -> list[Service]:
    """Return the environment's apps that are built from the repository with one of these paths, by default from any."""
    apps = (one for one in projects.services_in(environment.cluster_id, environment.namespace) if git_url(one))
    return [one for one in apps if not paths or any(is_repository(git_url(one), path) for path in paths)]


def is_wanted(preview: Preview) -> bool:
    """Return whether the pull request is to have a preview now."""
    is_on = preview.settings is not None and preview.settings.enabled
    return is_on and preview.is_open and preview.expires_at > timezone.now()


def state_of(preview: Preview) -> str:
    """Return the state of the preview of the pull request's newest commit."""
    operation = preview.environment.operation if preview.environment else None
    is_gone = preview.deployed_commit == preview.commit and not preview.environment
    if not is_wanted(preview) or is_gone or (operation and operation.kind == "remove_environment"):
        return "removing" if preview.environment else "removed"
    if preview.needs_permission:
        return "needs_permission"
    if preview.problem:
        return "waiting"
    if preview.deployed_commit != preview.commit or (operation and operation.state in ACTIVE):
        return "deploying"
    if operation is None:  # it has left the history
        return "ready" if preview.reported.endswith(" ready") else "failed"
    return "ready" if operation.state == State.SUCCEEDED else "failed"


def app_url(preview: Preview) -> str:
    """Return the URL of the preview's app; "" while it has no domain."""
    apps = apps_from_git(preview.environment, preview.paths) if preview.environment else []
    return next(filter(None, map(projects.url_of, apps)), "")
