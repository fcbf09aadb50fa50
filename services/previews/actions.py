"""Requests about previews: their settings, the events of git hosts, and the permission for a fork."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from dataclasses import asdict
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.access import get_cluster_by_name
from anywhere.clusters.models import Cluster
from anywhere.lib.locks import lock_until_commit
from catalog.rules.values import MASK
from services.approvals import credentials, plans, twins
from services.approvals.selectors import guard_of_changes
from services.previews import errors, selectors
from services.previews.models import Preview, PreviewSettings
from services.previews.rules.events import PullRequest
from services.previews.rules.statuses import origin_of
from services.projects.actions.copying import rehearse_copy
from services.projects.actions.requests import lock_projects
from services.projects.models import Environment
from services.projects.rules import copied_variables
from services.projects.selectors import copied_apps
from services.projects.selectors import project_details as projects
from services.projects.selectors.environment_plans import CopyOptions, copied_services

MOST_FORKS = 200  # requests that wait for permission; strangers can open any number


def _lock_events(source: Environment) -> None:
    """Wait for other events of the source. A git host does not wait for the lock under which copies are planned."""
    lock_until_commit(f"previews {source.pk}")


def _locked_settings(source: Environment) -> PreviewSettings:
    lock_projects(source.project.organization)
    _lock_events(source)
    row = selectors.settings_of(source)
    row.secret = row.secret or secrets.token_hex(24)
    return row


def cluster_of(row: PreviewSettings) -> Cluster:
    """Return the cluster of the previews."""
    return get_cluster_by_name(
        row.source.project.organization, row.options.get("cluster") or str(row.source.cluster_id)
    )


def options_of(row: PreviewSettings) -> CopyOptions:
    """Return what the preview of a trusted pull request gets."""
    stored = row.variables or {}
    variables = copied_variables.given(stored.get("plain", {}), stored.get("secret", {}))
    return CopyOptions(**{key: value for key, value in row.options.items() if key != "cluster"}, variables=variables)


def _save_variables(row: PreviewSettings, plain: Mapping[str, str | None], secret: Mapping[str, str | None]) -> bool:
    """Set the previews' own variables that are named, and return whether any has changed.

    None removes one. What replaces a secret of the source is a secret.
    """
    stored, named = row.variables or {"plain": {}, "secret": {}}, {*plain, *secret}
    secret_names = copied_apps.secret_names(filter(projects.is_app, projects.graph_of(row.source)))
    replacing = {name: text for name, text in plain.items() if text and name in secret_names}
    plain, secret = {name: plain[name] for name in plain.keys() - replacing.keys()}, {**secret, **replacing}
    changed = {
        kind: {name: text for name, text in stored[kind].items() if name not in named}
        | {name: text for name, text in given.items() if text is not None}
        for kind, given in (("plain", plain), ("secret", secret))
    }
    if changed != stored:
        row.variables = changed
    return changed != stored


@transaction.atomic
def save_settings(source: Environment, user: User, body: Mapping[str, Any]) -> PreviewSettings:
    """Replace the settings, after the rehearsal of a copy. Turning previews off removes those that exist."""
    row, options = _locked_settings(source), dict(body)
    row.enabled, row.limit, row.hours = options.pop("enabled"), options.pop("limit"), options.pop("hours")
    apps, token = selectors.apps_from_git(source), options.pop("token", None)
    if token is not None:
        row.tokens = {origin_of(selectors.git_url(app)): token for app in apps if token}
    row.fork_variables = sorted(set(options.pop("fork_variables", row.fork_variables)))
    has_new_variables = _save_variables(row, options.pop("variables"), options.pop("secret_variables"))
    has_new_variables |= options["accept_credentials"] != options_of(row).accept_credentials
    if options["cluster"]:
        options["cluster"] = str(get_cluster_by_name(source.project.organization, options["cluster"]).pk)
    row.options, row.requested_by, row.source_cluster = options, user, source.cluster_id
    if row.enabled:
        if source.expires_at:
            raise errors.of_preview(source.reference)
        if not apps:
            raise errors.no_app_from_git(source.reference)
        if all(app.name in options["share"] for app in apps):
            raise errors.without_app("the repository")
        rehearse_copy(source, user, f"pr-{source.pk.hex[:8]}", cluster_of(row), "", options_of(row))
        _note_for_approval(row, "Copy it for each pull request")
    row.save()
    row.previews.update(due_at=timezone.now(), reported="")
    if has_new_variables:
        row.previews.exclude(environment=None).update(deployed_commit="")
    detail: dict[str, Any] = {"enabled": row.enabled, "data": options_of(row).has_data}
    detail |= {"accept_credentials": options["accept_credentials"], "fork_variables": ", ".join(row.fork_variables)}
    write_audit(source.project.organization, user, "environment.set_previews", source.subject, detail)
    return row


def _note_for_approval(row: PreviewSettings, summary: str) -> None:
    """Put the request under the rules of the source's services and of the previews' cluster."""
    if not plans.is_recording():
        return
    cluster, options = cluster_of(row), options_of(row)
    details = [f"{key.replace('_', ' ')}: {value}" for key, value in sorted(row.options.items())]
    details.append(f"fork variables: {row.fork_variables}")
    for name, variable in sorted(options.variables.items()):
        details.append(f"variable {name}: {MASK if variable.is_secret else variable.text}")
    for service in (one for part in copied_services(row.source, options.share) for one in part):
        plans.note_service(guard_of_changes(service) or cluster, service, summary, details)
        twins.note_transfer(service, cluster, f"Send it to {cluster.name}")


@transaction.atomic
def reveal_secret(source: Environment, user: User, *, renew: bool) -> str:
    """Return the secret with which the git host signs; with `renew` a new one. Whoever has it can start previews."""
    for app in selectors.apps_from_git(source):
        credentials.require(app, user)
    row = _locked_settings(source)
    if renew:
        row.secret = secrets.token_hex(24)
    row.save()
    write_audit(source.project.organization, user, "environment.reveal_webhook_secret", source.subject)
    return str(row.secret)


@transaction.atomic
def notice(row: PreviewSettings, request: PullRequest) -> Preview | None:
    """Record what a git host says; None if it concerns no app of the source, or a later event has overtaken it."""
    organization, now = row.source.project.organization, timezone.now()
    _lock_events(row.source)
    row.refresh_from_db(fields=["repositories"])
    paths = _note_path(row, request)
    preview = row.previews.select_for_update().filter(repository=request.repository, number=request.number).first()
    if preview is None:
        waiting = row.previews.filter(selectors.UNREAD, environment=None)
        is_full = (request.is_fork or request.is_bot) and waiting.count() >= MOST_FORKS
        if is_full or not selectors.apps_from_git(row.source, paths):
            return None
        preview = Preview(settings=row, organization=organization)
    elif request.changed_at and preview.changed_at and request.changed_at < preview.changed_at:
        return None
    if (preview.commit, preview.is_open) != (request.commit, request.is_open):
        preview.expires_at = now + timedelta(hours=row.hours)
    # GitLab names the author only in the events that the author has caused.
    for name, value in (asdict(request) | {"is_bot": request.is_bot or preview.is_bot}).items():
        if name != "identity":
            setattr(preview, name, value)
    preview.due_at = now
    preview.save()
    return preview


def _note_path(row: PreviewSettings, request: PullRequest) -> list[str]:
    """Return the paths that the request's repository has had. Its previews take the present one."""
    path, known = request.repository, row.repositories.get(request.identity, [])
    if known[-1:] == [path]:
        return list(known)
    paths = [*(former for former in known if former != path), path]
    if request.identity and selectors.apps_from_git(row.source, paths):
        # A former path of another repository leads to this one now.
        others = {identity: [one for one in own if one != path] for identity, own in row.repositories.items()}
        row.repositories = others | {request.identity: paths}
        row.save(update_fields=["repositories"])
        taken = row.previews.filter(repository=path).values("number")
        row.previews.filter(repository__in=known).exclude(number__in=taken).update(repository=path)
    return paths


@transaction.atomic
def allow(preview: Preview, user: User, commit: str, *, is_trusted: bool) -> None:
    """Let one commit of a fork or a bot run; only if it `is_trusted`, with the secrets and data of other previews."""
    lock_projects(preview.organization)
    preview.refresh_from_db(from_queryset=Preview.objects.select_for_update())
    if not (preview.is_unread and preview.settings):
        raise errors.not_a_fork(preview.number)
    if not preview.commit.startswith(commit):
        raise errors.other_commit(preview.number, preview.commit)
    preview.allowed_commit, preview.is_trusted, preview.due_at = preview.commit, is_trusted, timezone.now()
    preview.expires_at = preview.due_at + timedelta(hours=preview.settings.hours)
    preview.save()
    what = "with" if is_trusted else "without"
    _note_for_approval(preview.settings, f"Run {preview.commit} of {preview} {what} secrets and data")
    detail = {"pull_request": str(preview), "commit": preview.commit, "trusted": is_trusted}
    write_audit(preview.organization, user, "environment.allow_preview", preview.settings.source.subject, detail)
