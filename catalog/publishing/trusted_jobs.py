"""Publishing from CI without a stored secret: a run's OIDC token is exchanged for a publish-only token."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from datetime import timedelta
from typing import Any

import jwt
from django.conf import settings
from django.db import IntegrityError, transaction
from django.utils import timezone

from anywhere.accounts import access
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Role, User
from anywhere.accounts.tokens import digest
from catalog import errors
from catalog.models import Provider, PublishToken, TrustedJob
from catalog.publishing import issuer_keys
from catalog.rules import run_claims

TOKEN_PREFIX = "awp_"
TOKEN_MINUTES = 15
ALGORITHMS = ["RS256", "RS384", "RS512", "ES256", "ES384", "EdDSA"]
NEEDED = ["exp", "iat", "iss", "aud"]
LEEWAY_SECONDS = 30
MAX_JOBS = 50


def audience() -> str:
    """Return the audience that a run's token must have: this portal's URL."""
    return str(settings.PUBLIC_URL).rstrip("/")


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
    try:
        unchecked = jwt.decode(given, options={"verify_signature": False})
        key_id = str(jwt.get_unverified_header(given).get("kid", ""))
    except jwt.InvalidTokenError:
        raise errors.not_a_run_token() from None
    issuer = str(unchecked.get("iss", ""))
    jobs = list(
        TrustedJob.objects.filter(provider__slug=slug, issuer=issuer).select_related(
            "provider__organization", "created_by"
        )
    )
    run = run_claims.of_claims(unchecked)
    if not jobs:  # never contact an issuer that no owner has configured
        raise errors.run_not_trusted(slug, issuer, str(run))
    claims = _checked(given, issuer, key_id)
    run = run_claims.of_claims(claims)
    found = next((job for job in jobs if _fits(job, run)), None)
    if found is None:
        raise errors.run_not_trusted(slug, issuer, str(run))
    token = TOKEN_PREFIX + secrets.token_urlsafe(32)
    now = timezone.now()
    PublishToken.objects.filter(job__provider=found.provider, expires_at__lt=now).delete()
    TrustedJob.objects.filter(pk=found.pk).update(last_used_at=now)
    until, origin = now + timedelta(minutes=TOKEN_MINUTES), f"{run.repository}@{run.commit}"[:300]
    with transaction.atomic():
        row = PublishToken.objects.create(job=found, digest=digest(token), expires_at=until, run=origin)
        write_audit(
            found.provider.organization, found.created_by, "provider.let_job_in", found.provider, {"run": origin}
        )
    return row, token


def _checked(given: str, issuer: str, key_id: str) -> dict[str, Any]:
    """Verify a token's signature, issuer, audience and expiry, and return its claims."""
    key = issuer_keys.find(issuer, key_id)
    try:
        claims: dict[str, Any] = jwt.decode(
            given, jwt.PyJWK(key).key, algorithms=ALGORITHMS, audience=audience(), issuer=issuer,
            leeway=LEEWAY_SECONDS, options={"require": NEEDED},
        )  # fmt: skip
    except jwt.InvalidAudienceError:
        raise errors.wrong_audience(audience()) from None
    except (jwt.PyJWTError, ValueError, TypeError) as error:
        raise errors.token_refused(type(error).__name__) from None
    return claims


def _fits(job: TrustedJob, run: run_claims.CiRun) -> bool:
    """Return whether the run belongs to this job and the user who trusts the job is still an owner."""
    is_same = (job.repository_id, job.workflow) == (run.repository_id, run.workflow)
    is_there = job.environment in ("", run.environment)
    return is_same and is_there and is_owner(job)


def is_owner(job: TrustedJob) -> bool:
    """Return whether the person who trusts the job still owns the provider's organization."""
    return access.role_of(job.created_by, job.provider.organization_id) == Role.OWNER
