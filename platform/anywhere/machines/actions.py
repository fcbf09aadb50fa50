"""Actions on service accounts, their tokens and their CI jobs."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import ApiToken, Membership, Organization, Role, TokenRights, User
from anywhere.accounts.tokens import PREFIX_LENGTH, digest, new_token
from anywhere.lib.locks import lock_until_commit
from anywhere.machines import errors, run_tokens, selectors
from anywhere.machines.models import ServiceAccount, ServiceAccountJob
from anywhere.machines.run_claims import CiRun

MAX_ACCOUNTS, MAX_TOKENS, MAX_JOBS = 50, 20, 20
JOB_IDENTITY = ("issuer", "repository_id", "workflow", "branch", "environment")


@transaction.atomic
def create_account(organization: Organization, actor: User, name: str) -> ServiceAccount:
    """Create and return a service account; it can do nothing until it has a token or a CI job."""
    lock_until_commit(f"service-accounts:{organization.pk}")
    if organization.service_accounts.count() >= MAX_ACCOUNTS:
        raise errors.too_many("service accounts in an organization", MAX_ACCOUNTS)
    email = f"{name}@{organization.slug}.service-account.invalid"
    if User.objects.filter(email=email).exists():
        raise errors.name_taken()
    user = User.objects.create_user(email, name=name, is_service_account=True)
    Membership.objects.create(organization=organization, user=user, role=Role.MEMBER)
    account = ServiceAccount.objects.create(organization=organization, user=user, name=name)
    _audit(account, actor, "service_account.create")
    return account


@transaction.atomic
def delete_account(account: ServiceAccount, actor: User) -> None:
    """Delete the account with its tokens and jobs; its running operations stop."""
    _audit(account, actor, "service_account.delete")
    account.delete()


@transaction.atomic
def create_token(
    account: ServiceAccount, actor: User, name: str, expires_in_minutes: int, **rights: Any
) -> tuple[ApiToken, str]:
    """Create a token and return (its row, the token, which cannot be retrieved again)."""
    if selectors.stored_tokens().filter(user=account.user).count() >= MAX_TOKENS:
        raise errors.too_many("tokens of a service account", MAX_TOKENS)
    row, token = _issue(account, name, expires_in_minutes, **rights)
    detail = {"name": name, "prefix": row.prefix, "expires_in_minutes": expires_in_minutes}
    _audit(account, actor, "service_account.create_token", **detail, **_rights_of(row))
    return row, token


@transaction.atomic
def revoke_token(account: ServiceAccount, actor: User, token: ApiToken) -> None:
    """Delete the token; its open connections end."""
    _audit(account, actor, "service_account.revoke_token", name=token.name, prefix=token.prefix)
    token.delete()


@transaction.atomic
def trust_job(account: ServiceAccount, actor: User, **fields: Any) -> ServiceAccountJob:
    """Let the runs of a CI job act as the account, and return the job."""
    lock_until_commit(f"service-accounts:{account.organization_id}")
    identity = {name: fields[name] for name in JOB_IDENTITY}
    if account.jobs.filter(**identity).exists():
        raise errors.job_exists()
    if account.jobs.count() >= MAX_JOBS:
        raise errors.too_many("CI jobs of a service account", MAX_JOBS)
    job = account.jobs.create(**fields)
    _audit(account, actor, "service_account.trust_job", **identity, **_rights_of(job))
    return job


@transaction.atomic
def end_trust(job: ServiceAccountJob, actor: User) -> None:
    """Remove the job, and revoke the tokens of its runs."""
    lock_until_commit(f"service-accounts:{job.account.organization_id}")
    _audit(job.account, actor, "service_account.end_trust", repository_id=job.repository_id, workflow=job.workflow)
    job.tokens.all().delete()
    job.delete()


def exchange(service_account: str, token: str) -> tuple[ApiToken, str]:
    """Exchange a run's OIDC token for a token of the account `organization/name`; raise RunNotTrusted.

    Of several matching jobs, one that names an environment wins, and then one that names a branch.
    """
    issuer, run = run_tokens.unverified(token)
    slug, _, name = service_account.partition("/")
    refusal = errors.job_not_trusted(service_account, issuer, f"{run}, ref {run.ref}")
    jobs = ServiceAccountJob.objects.filter(account__organization__slug=slug, account__name=name, issuer=issuer)
    organization = jobs.values_list("account__organization", flat=True).first()
    if organization is None:  # never contact an issuer that no owner has configured
        raise refusal
    run = run_tokens.verified(token, issuer)
    if run.event == "pull_request_target":
        raise errors.started_by_pull_request()
    with transaction.atomic():
        lock_until_commit(f"service-accounts:{organization}")  # no token may outlive a job that is being removed
        job = next((job for job in jobs.order_by("-environment", "-branch") if _matches(job, run)), None)
        if job is None:
            raise refusal
        origin, now = f"{run.repository}@{run.commit}"[:300], timezone.now()
        job.tokens.filter(expires_at__lt=now).delete()
        row, issued = _issue(job.account, origin[:80], run_tokens.TOKEN_MINUTES, **_rights_of(job))
        job.tokens.add(row)
        jobs.filter(pk=job.pk).update(last_used_at=now)
        _audit(job.account, job.account.user, "service_account.sign_in", run=origin, prefix=row.prefix)
    return row, issued


def _matches(job: ServiceAccountJob, run: CiRun) -> bool:
    return (
        (job.repository_id, job.workflow) == (run.repository_id, run.workflow)
        and job.environment in ("", run.environment)
        and (not job.branch or run.ref == f"refs/heads/{job.branch}")
    )


def _issue(account: ServiceAccount, name: str, minutes: int, **rights: Any) -> tuple[ApiToken, str]:
    token, expires_at = new_token(), timezone.now() + timedelta(minutes=minutes)
    row = ApiToken.objects.create(
        user=account.user, name=name, prefix=token[:PREFIX_LENGTH], digest=digest(token), expires_at=expires_at,
        **rights,
    )  # fmt: skip
    return row, token


def _rights_of(row: TokenRights) -> dict[str, Any]:
    return {"scopes": row.scopes, "cluster_id": row.cluster_id and str(row.cluster_id), "namespace": row.namespace}


def _audit(account: ServiceAccount, actor: User, action: str, **detail: Any) -> None:
    write_audit(account.organization, actor, action, ("service_account", account.pk, account.name), detail)
