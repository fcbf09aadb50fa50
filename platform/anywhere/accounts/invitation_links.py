"""The one-time links of an invitation: the one that the inviter sees, and the one that is only mailed."""

from __future__ import annotations

import secrets
from datetime import timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.accounts import errors, mail, sign_up_limits
from anywhere.accounts.models import AuditEntry, Invitation, MailState, Role, User
from anywhere.accounts.selectors import valid_invitations
from anywhere.accounts.tokens import digest

LIFETIME = timedelta(days=7)
MAILS_PER_HOUR = 100  # of one inviter
MAIL_TASK = "accounts.mail_invitation"
MAIL_TEXT = """\
{inviter} invites you to the organization "{organization}" on Anywhere, as {role}.

Accept the invitation:
{link}

The link works once, for {days} days. Do not pass it on. If you did not expect this mail, ignore it.
"""


def issue(invitation: Invitation, inviter: User) -> str:
    """Replace the invitation's links, and return the inviter's; a worker mails the other after the commit.

    With sign-up limits return "": a link tells whether the address has an account, and can create one under it.
    """
    secret = secrets.token_urlsafe(32)
    invitation.invited_by, invitation.link_expires_at = inviter, timezone.now() + LIFETIME
    allowance = sign_up_limits.allowance_of(invitation)
    sign_up_limits.use(allowance, sign_up_limits.INVITATIONS)
    invitation.shown_digest, invitation.mailed_digest = digest(secret), ""
    invitation.mail_state, invitation.mail_error = _initial_mail_state(inviter)
    invitation.save()
    if invitation.mail_state == MailState.SENDING:
        transaction.on_commit(lambda: _enqueue_mail(invitation.shown_digest))
    return "" if allowance else _link(secret)


def invitation_of(secret: str) -> Invitation:
    """Return the invitation of a link, or raise LinkNotValid."""
    invitation = valid_invitations().filter(Q(shown_digest=digest(secret)) | Q(mailed_digest=digest(secret))).first()
    if invitation is None:
        raise errors.invitation_link_not_valid()
    return invitation


def was_mailed(invitation: Invitation, secret: str) -> bool:
    """Return whether this is the link that only the mailbox received."""
    return digest(secret) == invitation.mailed_digest


def mail_invitation(shown_digest: str) -> None:
    """Mail a link and record the outcome, unless the invitation has ended or was renewed; raise MailNotSent."""
    rows = Invitation.objects.filter(shown_digest=shown_digest).exclude(mail_state=MailState.SENT)
    secret, invitation = secrets.token_urlsafe(32), rows.first()
    if invitation is None or not rows.update(mailed_digest=digest(secret)):
        return
    name = " ".join(invitation.organization.name.split())
    text = MAIL_TEXT.format(
        inviter=invitation.invited_by,
        organization=name,
        role=Role(invitation.role).label,
        link=_link(secret),
        days=LIFETIME.days,
    )
    try:
        mail.send_text(invitation.email, f"Join {name} on Anywhere", text, secret)
    except errors.MailNotSent as error:
        rows.update(mail_state=MailState.FAILED, mail_error=error.detail)
        raise
    rows.update(mail_state=MailState.SENT, mail_error="")


def _initial_mail_state(inviter: User) -> tuple[MailState, str]:
    if mail.server() is None:
        return MailState.NONE, ""
    recent = AuditEntry.objects.filter(actor=inviter, created_at__gt=timezone.now() - timedelta(hours=1))
    if recent.filter(action__in=("member.invite", "member.renew_invitation")).count() > MAILS_PER_HOUR:
        return MailState.FAILED, f"At most {MAILS_PER_HOUR} invitations of one person are mailed per hour."
    return MailState.SENDING, ""


def _enqueue_mail(shown_digest: str) -> None:
    if not mail.enqueue(MAIL_TASK, shown_digest):
        rows = Invitation.objects.filter(shown_digest=shown_digest)
        rows.update(mail_state=MailState.FAILED, mail_error="The portal cannot reach its queue.")


def _link(secret: str) -> str:
    return f"{settings.PUBLIC_URL.rstrip('/')}/invitation#{secret}"
