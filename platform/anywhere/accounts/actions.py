"""Actions on accounts and organizations; each action writes its audit entry in its transaction."""

from __future__ import annotations

import re
import secrets
from datetime import timedelta
from typing import Any

from django.contrib.auth import authenticate
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.http import HttpRequest
from django.utils import timezone
from django.utils.text import slugify

from anywhere.accounts import errors
from anywhere.accounts.models import (
    Allowance,
    ApiToken,
    AuditEntry,
    IdempotencyRecord,
    Membership,
    Organization,
    Role,
    User,
)
from anywhere.accounts.tokens import PREFIX_LENGTH, digest, new_token
from anywhere.lib.api.idempotency import KEPT

MAX_TOKENS = 100
FIRST_ORGANIZATION = ("home", "My organization")
SLUG = r"[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?"


def write_audit(
    organization: Organization | None,
    actor: User | None,
    action: str,
    subject: Any = None,
    detail: dict[str, Any] | None = None,
) -> AuditEntry:
    """Create and return an audit entry. Call it inside the action's transaction.

    `action` looks like `service.install`. `subject` is a row (its label, id and name are kept) or a tuple
    (type, id, name). `detail` never holds a secret.
    """
    kind, key, name = "", None, ""
    if isinstance(subject, tuple):
        kind, key, name = subject
    elif subject is not None:
        kind, key = subject._meta.model_name, subject.pk
        name = str(getattr(subject, "name", "") or subject)
    return AuditEntry.objects.create(
        organization=organization,
        actor=actor,
        action=action,
        subject_type=kind,
        subject_id=key,
        subject_name=name[:120],
        detail=detail or {},
    )


def write_account_audit(
    user: User, action: str, subject: Any = None, detail: dict[str, Any] | None = None, *, actor: User | None = None
) -> None:
    """Record an event of an account in the portal's trail and in that of each of its organizations.

    The subject and the actor are the account's own person by default. Only the portal's trail gets the IP `address`.
    """
    actor, subject = actor or user, subject or ("user", user.pk, user.email)
    write_audit(None, actor, action, subject, detail)
    shared = {key: value for key, value in (detail or {}).items() if key != "address"}
    for organization in Organization.objects.filter(memberships__user=user):
        write_audit(organization, actor, action, subject, shared)


def ensure_first_administrator(email: str, password: str) -> tuple[User, bool]:
    """Create the first administrator as owner of the first organization; return (administrator, whether created).

    Nothing changes if an administrator already exists, so a changed password is kept.
    """
    with transaction.atomic():
        found = User.objects.filter(is_staff=True).order_by("created_at").first()
        if found is not None:
            return found, False
        user = User.objects.create_superuser(email, password)
        organization = Organization.objects.order_by("created_at").first()
        if organization is None:
            organization = Organization.objects.create(slug=FIRST_ORGANIZATION[0], name=FIRST_ORGANIZATION[1])
        Membership.objects.get_or_create(organization=organization, user=user, defaults={"role": Role.OWNER})
        write_audit(organization, user, "organization.create", organization)
    return user, True


def sign_in(request: HttpRequest | None, email: str, password: str) -> User:
    """Return the user, or raise InvalidCredentials; the work done is the same whether or not the e-mail is known."""
    user = authenticate(request, username=email.strip().lower(), password=password)
    if not isinstance(user, User):
        raise errors.invalid_credentials()
    return user


def create_token(user: User, name: str, expires_in_days: int | None) -> tuple[ApiToken, str]:
    """Create a token and return (its row, the plaintext token, which cannot be retrieved again)."""
    if ApiToken.objects.filter(user=user).count() >= MAX_TOKENS:
        raise errors.too_many_tokens(MAX_TOKENS)
    token = new_token()
    with transaction.atomic():
        row = ApiToken.objects.create(
            user=user,
            name=name,
            prefix=token[:PREFIX_LENGTH],
            digest=digest(token),
            proofs=user.proofs or [],
            expires_at=timezone.now() + timedelta(days=expires_in_days) if expires_in_days else None,
        )
        write_account_audit(user, "token.create", row, {"prefix": row.prefix})
    return row, token


def delete_token(user: User, row: ApiToken) -> None:
    """Delete the token; it stops working at once."""
    with transaction.atomic():
        write_account_audit(user, "token.delete", row, {"prefix": row.prefix})
        row.delete()


def change_password(user: User, current: str, new: str) -> None:
    """Set the new password. This revokes all the person's tokens and ends their other sessions."""
    if not user.check_password(current):
        raise errors.wrong_password()
    replace_password(user, new, "account.change_password")


def replace_password(user: User, new: str, action: str) -> None:
    """Set the password, revoke the person's tokens and audit that as `action`; raise WeakPassword."""
    try:
        validate_password(new, user)
    except ValidationError as exc:
        raise errors.WeakPassword(exc.messages[0], fields={"new_password": exc.messages}) from None
    with transaction.atomic():
        user.set_password(new)
        user.save(update_fields=["password"])
        ended, _ = ApiToken.objects.filter(user=user).delete()
        write_account_audit(user, action, detail={"tokens_ended": ended})


def change_account(user: User, **changes: str) -> User:
    """Change the person's name or time zone and return the person."""
    for field, value in changes.items():
        setattr(user, field, value)
    user.save(update_fields=list(changes))
    return user


def create_organization(user: User, name: str, slug: str = "") -> Organization:
    """Create and return an organization that the person owns.

    Without a slug, derive it from the name; a name without Latin letters gets a random slug.
    """
    wanted = slug or slugify(name.replace("_", "-"))[:40].strip("-_") or f"organization-{secrets.token_hex(3)}"
    if not re.fullmatch(SLUG, wanted):
        raise errors.invalid_slug()
    try:
        with transaction.atomic():
            allowance = None if user.is_staff else user.allowance_id
            organization = Organization.objects.create(slug=wanted, name=name, allowance_id=allowance)
            Membership.objects.create(organization=organization, user=user, role=Role.OWNER)
            write_audit(organization, user, "organization.create", organization)
    except IntegrityError:
        raise errors.slug_taken() from None
    return organization


def change_organization(organization: Organization, actor: User, **changes: str | bool) -> Organization:
    """Change the organization's name or rules and return it; the slug stays, because URLs contain it."""
    before = {field: getattr(organization, field) for field in changes}
    for field, value in changes.items():
        setattr(organization, field, value)
    with transaction.atomic():
        organization.save(update_fields=list(changes))
        if "name" in changes:
            write_audit(organization, actor, "organization.rename", organization, {"before": before["name"]})
        if "consoles" in changes:
            detail = {"before": before["consoles"], "after": changes["consoles"]}
            write_audit(organization, actor, "organization.allow_consoles", organization, detail)
        if "needs_second_person" in changes:
            detail = {"is_required": changes["needs_second_person"]}
            write_audit(organization, actor, "organization.require_second_person", organization, detail)
    return organization


def new_person(
    email: str, name: str, password: str, *, is_address_confirmed: bool = True, allowance: Allowance | None = None
) -> User:
    """Create and return an account; raise WeakPassword if the initial password fails validation."""
    try:
        validate_password(password, User(email=email, name=name))
    except ValidationError as exc:
        raise errors.WeakPassword(exc.messages[0], fields={"password": exc.messages}) from None
    return User.objects.create_user(
        email, password, name=name, is_address_confirmed=is_address_confirmed, allowance=allowance
    )


def delete_old_records() -> int:
    """Delete old idempotency records and expired tokens, and return their number; a periodic task calls this."""
    now = timezone.now()
    records, _ = IdempotencyRecord.objects.filter(created_at__lt=now - KEPT).delete()
    tokens, _ = ApiToken.objects.filter(expires_at__lt=now - timedelta(days=30)).delete()
    return records + tokens
