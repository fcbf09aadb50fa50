"""Publishing from CI without a stored secret: a run's OIDC token is exchanged for a publish-only token."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from datetime import timedelta

from django.db import IntegrityError, transaction
from django.utils import timezone

from anywhere.accounts import access
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Role, User
from anywhere.accounts.tokens import digest
from anywhere.machines import run_claims, run_tokens
from catalog import errors
from catalog.models import Provider, PublishToken, TrustedJob

TOKEN_PREFIX = "awp_"
MAX_JOBS = 50


def trust(provider: Provider, actor: User, job: Mapping[str, str]) -> TrustedJob:
    """Allow a CI job to publish for the provider and return it; idempotent.

    If the user who trusted it before is no longer an owner, it publishes on behalf of the actor from now on.
    """
    if provider.trusted_jobs.count() >= MAX_JOBS:
        raise errors.too_many_jobs(MAX_JOBS)
    try:
        with transaction.atomic():
            row = TrustedJob.objects.create(provider=provider, created_by=actor, **job)
            write_audit(provider.organization, actor, "provider.trust_job", provider, dict(job))
    except IntegrityError:
        row = provider.trusted_jobs.select_related("provider", "created_by").get(**job)
        if not is_owner(row):
            with transaction.atomic():
                row.created_by = actor
                row.save(update_fields=["created_by"])
                write_audit(provider.organization, actor, "provider.trust_job", provider, dict(job))
    return row


def end_trust(job: TrustedJob, actor: User) -> None:
    """Revoke a CI job's right to publish; tokens issued to its runs become invalid at once."""
    with transaction.atomic():
        detail = {"repository_id": job.repository_id, "workflow": job.workflow}
        write_audit(job.provider.organization, actor, "provider.end_trust", job.provider, detail)
        job.delete()


def exchange(slug: str, given: str) -> tuple[PublishToken, str]:
    """Exchange a run's OIDC token for a publish token and return (its row, the token); raise RunNotTrusted."""
    issuer, run = run_tokens.unverified(given)
    jobs = list(
        TrustedJob.objects.filter(provider__slug=slug, issuer=issuer).select_related(
            "provider__organization", "created_by"
        )
    )
    if not jobs:  # never contact an issuer that no owner has configured
        raise errors.run_not_trusted(slug, issuer, str(run))
    run = run_tokens.verified(given, issuer)
    found = next((job for job in jobs if _fits(job, run)), None)
    if found is None:
        raise errors.run_not_trusted(slug, issuer, str(run))
    token = TOKEN_PREFIX + secrets.token_urlsafe(32)
    now = timezone.now()
    PublishToken.objects.filter(job__provider=found.provider, expires_at__lt=now).delete()
    TrustedJob.objects.filter(pk=found.pk).update(last_used_at=now)
    until, origin = now + timedelta(minutes=run_tokens.TOKEN_MINUTES), f"{run.repository}@{run.commit}"[:300]
    with transaction.atomic():
        row = PublishToken.objects.create(job=found, digest=digest(token), expires_at=until, run=origin)
        write_audit(
            found.provider.organization, found.created_by, "provider.let_job_in", found.provider, {"run": origin}
        )
    return row, token


def _fits(job: TrustedJob, run: run_claims.CiRun) -> bool:
    """Return whether the run belongs to this job and the user who trusts the job is still an owner."""
    is_same = (job.repository_id, job.workflow) == (run.repository_id, run.workflow)
    is_there = job.environment in ("", run.environment)
    return is_same and is_there and is_owner(job)


def is_owner(job: TrustedJob) -> bool:
    """Return whether the person who trusts the job still owns the provider's organization."""
    return access.role_of(job.created_by, job.provider.organization_id) == Role.OWNER
