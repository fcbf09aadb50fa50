"""Requests about builds: settings, uploads, deployments and pushes."""

from __future__ import annotations

import re
import secrets
from collections.abc import Mapping
from contextlib import suppress
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import CharField, Exists, F, Max, OuterRef, Q, Sum
from django.db.models.fields.json import KT
from django.db.models.functions import Cast
from django.utils import timezone

from anywhere.accounts import sign_up_limits
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.lib.errors import UserFault
from anywhere.operations.models import Operation, State
from catalog.rules.values import find
from services.approvals import credentials
from services.approvals import selectors as approvals
from services.builds import errors, selectors
from services.builds.models import Build, BuildSettings, PushTrigger, SourceUpload
from services.builds.rules import ssh
from services.builds.rules.registries import Logins, host_of, why_short_lived
from services.builds.rules.variables import NAME
from services.core.actions import service_choices, service_requests
from services.core.models import Revision, Service, ServiceState

UPLOAD_MIB, ALL_UPLOADS_MIB = 10, 500
MAX_VARIABLES, MAX_LOGINS = 50, 20
UPLOAD_ID = re.compile(r"upload: ([-0-9a-f]{36})")
KEPT_LOGS, KEPT_IMAGES = 50, 20


@transaction.atomic
def save_settings(organization: Organization, user: User, changes: Mapping[str, Any]) -> BuildSettings:
    """Change the given settings. A stored login is never sent to another host."""
    row, _ = BuildSettings.objects.select_for_update().get_or_create(organization=organization)
    if changes.get("registry", row.registry).partition("/")[0] != row.registry.partition("/")[0]:
        row.username, row.password, row.insecure, row.allow_public = "", None, False, False
    if changes.get("username") == "":
        row.password = None
    variables = {**(row.variables or {}), **changes.get("variables", {})}
    former_user, logins = row.username, _changed_logins(row.logins or {}, changes.get("logins", {}))
    for name, value in changes.items():
        setattr(row, name, value)
    row.variables = variables = {name: value for name, value in variables.items() if value is not None}
    row.logins = logins
    # One that an earlier release has stored can still be renewed.
    if row.username != former_user and (why := why_short_lived(host_of(row.registry), row.username)):
        raise errors.short_lived_login("password", why)
    if len(variables) > MAX_VARIABLES or not all(NAME.fullmatch(name) for name in variables):
        raise errors.bad_variables(MAX_VARIABLES)
    if bool(row.username) != bool(row.password):
        raise errors.incomplete_login()
    row.save()
    detail = {"registry": row.registry, "fields": sorted(changes)}
    write_audit(organization, user, "organization.set_build_settings", organization, detail)
    return row


def _changed_logins(stored: Logins, changes: Mapping[str, Mapping[str, str] | None]) -> Logins:
    merged = {**stored, **{host_of(host): login for host, login in changes.items()}}
    logins = {host: dict(login) for host, login in merged.items() if login}
    if len(logins) > MAX_LOGINS:
        raise errors.too_many_logins(MAX_LOGINS)
    for host, login in logins.items():
        if why := why_short_lived(host, login["username"]):
            raise errors.short_lived_login("logins", why)
    return logins


def save_upload(organization: Organization, archive: bytes) -> SourceUpload:
    """Store a folder for a build."""
    if not archive.startswith(b"\x1f\x8b") or len(archive) > UPLOAD_MIB << 20:
        raise errors.bad_archive(UPLOAD_MIB)
    stored = SourceUpload.objects.filter(organization=organization).aggregate(total=Sum("bytes", default=0))["total"]
    if stored + len(archive) > ALL_UPLOADS_MIB << 20:
        raise errors.uploads_full(ALL_UPLOADS_MIB)
    sign_up_limits.use_storage(organization, archive)
    return SourceUpload.objects.create(organization=organization, archive=archive, bytes=len(archive))


def delete_unused_uploads() -> None:
    """Delete the uploads that are an hour old, unless a service, its last five revisions or a plan names them."""
    services = Service.objects.filter(~Q(state=ServiceState.UNINSTALLED) | Q(restorable_until__gt=timezone.now()))
    later = Revision.objects.filter(service=OuterRef("service"), number__gte=OuterRef("number") + 5)
    revisions = Revision.objects.filter(~Exists(later), service__in=services)
    upload = KT("values__source__upload")
    used = {text for (text,) in services.values_list(upload).union(revisions.values_list(upload)) if text}
    old = SourceUpload.objects.filter(created_at__lt=timezone.now() - timedelta(hours=1))
    used |= {upload for held in approvals.waiting() for upload in UPLOAD_ID.findall(str(held.plan))}
    old.alias(text=Cast("pk", CharField())).exclude(text__in=used).only("pk").delete()


def add_build(service: Service, operation: Operation, trigger: str, commit: str = "") -> Build:
    """Create the next build of a service, whose row the caller has locked."""
    rows = Build.objects.filter(service=service)
    number = rows.aggregate(last=Max("number", default=0))["last"] + 1
    rows.filter(number=number - KEPT_LOGS).update(log=[f"Only the last {KEPT_LOGS} builds keep their log."])
    return rows.create(service=service, number=number, operation=operation, trigger=trigger, commit=commit)


def expire_images(service: Service, registry: str) -> list[str]:
    """Give up a service's old images, except those that ran last or are shared; return the latest such digests."""
    rows = selectors.builds(service).filter(registry=registry).exclude(built={})
    kept = Build.objects.filter(service__organization=service.organization_id, is_expired=False)
    used = [*list(selectors.working_revisions(service))[:2], find(service.values, "built.id")]
    for build in rows.filter(is_expired=False)[KEPT_IMAGES - 1 :]:
        if str(build.pk) not in used and kept.filter(built__image=build.built["image"]).count() == 1:
            rows.filter(pk=build.pk).update(is_expired=True)
    return [build.built["image"].partition("@")[2] for build in rows.filter(is_expired=True)[:5]]


@transaction.atomic
def request_deploy(
    service: Service, user: User | None, values: Mapping[str, Any] | None = None, trigger: str = "manual"
) -> Operation:
    """Return the operation that builds the source anew and applies it. Only a person's request supersedes another."""
    row, changes = service_requests.lock_present(service), None
    if values:
        choice = service_choices.choice_after_change(row, {"values": values, "merge": True})
        service_choices.check_guards(row, choice)
        if service_choices.changed_fields(row, choice):
            changes = service_requests.save_choice(row, choice)
    if selectors.recipe_of(row) is None:
        raise errors.no_source(row.name)
    summary = "Deploy" if user else "Deploy after a push"
    operation = service_requests.start_operation(row, user, "change", summary, supersede=bool(user), changes=changes)
    add_build(row, operation, trigger)
    return operation


@transaction.atomic
def request_image(service: Service, user: User, original: Build, summary: str) -> Operation:
    """Return the operation that deploys another service's image, as if it had been built from this one's source."""
    row = service_requests.lock_present(service)
    if (recipe := selectors.recipe_of(row)) is None:
        raise errors.no_source(row.name)
    operation = service_requests.start_operation(row, user, "change", summary, supersede=False)
    build = add_build(row, operation, "promotion", original.commit)
    build.key, build.registry, build.finished_at = recipe.key, original.registry, timezone.now()
    build.runtime, build.ref, build.message = original.runtime, original.ref, original.message
    key = recipe.key + original.built["key"].removeprefix(original.key)
    build.built = {**original.built, "id": str(build.pk), "key": key, "pullSecret": selectors.pull_secret_name(row)}
    build.log = [f"The image of build {original.number} in {original.service.namespace}: {original.built['image']}"]
    build.save()
    return operation


def _locked_trigger(service: Service) -> PushTrigger:
    row = selectors.trigger_of(service_requests.lock_present(service))
    row.secret = row.secret or secrets.token_hex(24)
    return row


@transaction.atomic
def set_deploy_on_push(service: Service, user: User, changes: Mapping[str, bool]) -> PushTrigger:
    """Turn the webhook and polling on or off."""
    row, recipe = _locked_trigger(service), selectors.recipe_of(service)
    if any(changes.values()) and not (recipe and recipe.url):
        raise errors.no_repository(service.name)
    if changes.get("poll") and recipe and ssh.host_of(recipe.url):
        raise errors.not_pollable()
    before = row.webhook, row.poll
    row.webhook, row.poll = changes.get("webhook", row.webhook), changes.get("poll", row.poll)
    row.polled_at, row.problem = None, ""
    if not (row.webhook or row.poll):
        row.commit = row.pending = ""
    row.save()
    if (row.webhook, row.poll) != before:  # so that repeating an approved request needs no approval
        detail = {"enabled": row.webhook or row.poll}
        write_audit(service.organization, user, "service.set_deploy_on_push", service, detail)
    return row


@transaction.atomic
def reveal_webhook_secret(service: Service, user: User, *, renew: bool) -> str:
    """Return the secret with which the git host signs; with `renew` a new one. Whoever has it can deploy."""
    credentials.require(service, user)
    row = _locked_trigger(service)
    if renew:
        row.secret = secrets.token_hex(24)
    row.save()
    write_audit(service.organization, user, "service.reveal_webhook_secret", service, {"renewed": renew})
    return str(row.secret)


@transaction.atomic
def notice_commit(service: Service, commit: str = "", trigger: str = "") -> Operation | None:
    """Deploy a commit that is new, or without one the commit that waits. It waits while the service is busy."""
    row = _locked_trigger(service)
    if commit and commit != row.commit:
        row.commit, row.pending = commit, trigger
    last, recipe, operation = selectors.builds(service).first(), selectors.recipe_of(service), None
    try:
        if row.pending and recipe and recipe.url and not (last and last.commit == row.commit):
            operation = request_deploy(service, None, trigger=row.pending)
        row.pending = row.problem = ""
    except UserFault as refusal:
        row.problem = f"The commit {row.commit[:7]} waits. {refusal.detail}"
    row.save()
    return operation


def undo_failed_pushes() -> None:
    """Roll back each service whose last operation built a push and then failed: nobody is there to choose."""
    last = Build.objects.filter(operation=F("service__operation"), operation__state=State.FAILED)
    for build in last.filter(trigger__in=("webhook", "poll"), operation__requested_by=None).exclude(built={}):
        with suppress(UserFault), transaction.atomic():
            service = service_requests.lock_present(build.service)
            working = next(iter(selectors.working_revisions(service).values()), None)
            if working and service.operation_id == build.operation_id:
                service_requests.request_rollback(service, None, working)
