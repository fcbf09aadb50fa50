"""How somebody gets an account and an organization of their own: by signing up, or by an administrator's invitation.

A request has only an address. Whoever opens the mailed link chooses the password, and the account exists only from
then on, so nobody can prepare one for another person. allauth's sign-up is not used, as it creates the account first.
Rate limits count rows, so they hold when Valkey is emptied.
"""

from __future__ import annotations

import ipaddress
import secrets
from datetime import timedelta
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.text import slugify

from anywhere.accounts import mail
from anywhere.accounts.actions import create_organization, new_person, write_audit
from anywhere.accounts.errors import SlugTaken
from anywhere.accounts.models import Allowance, Organization, User
from anywhere.accounts.tokens import digest
from anywhere.lib import addresses, outgoing
from anywhere.lib.locks import lock_until_commit
from anywhere.signon import errors, selectors
from anywhere.signon.models import SignUpLink, SignUpMode, SignUpSettings

MAIL_TASK = "signon.mail_sign_up"
LIFETIME, INVITATION_LIFETIME = timedelta(hours=24), timedelta(days=7)
WINDOW = timedelta(hours=1)
PER_MAILBOX, PER_NETWORK, PER_PORTAL = 3, 10, 200  # requests within the window
LINK_TEXT = """\
{opening}

Create your account and your organization:
{link}

The link works once, until {until:%d %B %Y, %H:%M} UTC. Do not pass it on. If you did not expect this mail, ignore it.
"""
HAS_ACCOUNT_TEXT = """\
Somebody asked to sign up to Anywhere with this address, which already has an account.

Sign in:
{portal}/sign-in?{query}

If you do not know its password, choose a new one:
{portal}/reset-password

If neither works, ask an administrator of the portal. If you did not ask to sign up, ignore this mail.
"""


def current_settings() -> SignUpSettings:
    """Return the stored settings, or the defaults."""
    return SignUpSettings.objects.first() or SignUpSettings()


def obstacles() -> list[str]:
    """Return why nobody can sign up, whatever an administrator has chosen."""
    reasons = outgoing.exposures()
    if mail.server() is None:
        reasons.append(mail.NO_SERVER)
    if selectors.required_provider():
        reasons.append(errors.SSO_IS_REQUIRED)
    return reasons


def is_open(chosen: SignUpSettings) -> bool:
    """Return whether people can sign up now."""
    return chosen.admits != SignUpMode.OFF and not obstacles()


@transaction.atomic
def change_settings(actor: User, **changes: Any) -> None:
    """Store what is given; raise SignUpNotPossible if that turns sign-up on despite an obstacle."""
    lock_until_commit("sign-up-settings")
    chosen = current_settings()
    if changes.get("admits") not in (None, SignUpMode.OFF, chosen.admits) and (reasons := obstacles()):
        raise errors.SignUpNotPossible(" ".join(reasons))
    for name, value in changes.items():
        setattr(chosen, name, value)
    if chosen.admits == SignUpMode.DOMAINS and not chosen.domains:
        raise errors.domains_needed()
    chosen.save()
    write_audit(None, actor, "sign_up.change", detail=changes)


def request_link(email: str, next: str, ip: str) -> None:
    """Have a link mailed. A worker looks the address up, so neither the response nor its timing reveals an account."""
    _check_admitted(email)
    now, mailbox, network = timezone.now(), _mailbox_of(email), _network_of(ip)
    with transaction.atomic():
        lock_until_commit("sign-up-requests")
        recent = SignUpLink.objects.filter(invited_by=None, created_at__gt=now - WINDOW).order_by("-created_at")
        for same, most in ((Q(mailbox=mailbox), PER_MAILBOX), (Q(network=network), PER_NETWORK), (Q(), PER_PORTAL)):
            if oldest := recent.filter(same)[most - 1 :].first():
                raise errors.too_many_sign_ups(int((oldest.created_at + WINDOW - now).total_seconds()) + 1)
        SignUpLink.objects.filter(expires_at__lt=now).delete()
        link = SignUpLink.objects.create(
            email=email, mailbox=mailbox, network=network, next=next, expires_at=now + LIFETIME
        )
    if not mail.enqueue(MAIL_TASK, str(link.pk)):
        link.delete()
        raise errors.sign_up_not_queued()


@transaction.atomic
def invite(actor: User, email: str) -> tuple[SignUpLink, str]:
    """Invite a person, in place of an earlier invitation; return a link to pass on. A worker mails another."""
    if selectors.required_provider():
        raise errors.SignUpNotPossible(errors.SSO_IS_REQUIRED)
    if User.objects.filter(email=email).exists():
        raise errors.has_account()
    SignUpLink.objects.filter(email=email).exclude(invited_by=None).delete()
    secret = secrets.token_urlsafe(32)
    link = SignUpLink.objects.create(
        email=email, invited_by=actor, shown_digest=digest(secret), expires_at=timezone.now() + INVITATION_LIFETIME
    )
    write_audit(None, actor, "sign_up.invite", link)
    if mail.server():
        transaction.on_commit(lambda: mail.enqueue(MAIL_TASK, str(link.pk)))
    return link, _url(secret)


@transaction.atomic
def withdraw(actor: User, email: str) -> None:
    """End the invitation of an address."""
    if not (links := list(pending_invitations().filter(email=email))):
        raise errors.not_invited()
    for link in links:
        write_audit(None, actor, "sign_up.withdraw", link)
        link.delete()


def pending_invitations() -> QuerySet[SignUpLink]:
    """Return the invitations that can be accepted, by address."""
    return _valid_links().exclude(invited_by=None).order_by("email")


def mail_link(link_id: str) -> None:
    """Mail the link, or tell the address that it has an account; raise MailNotSent."""
    rows = SignUpLink.objects.filter(pk=link_id)
    if (link := rows.first()) is None:
        return
    if User.objects.filter(email=link.email).exists():
        query = urlencode({"next": link.next})
        text = HAS_ACCOUNT_TEXT.format(portal=settings.PUBLIC_URL.rstrip("/"), query=query)
        mail.send_text(link.email, "You already have an Anywhere account", text)
        return
    secret = secrets.token_urlsafe(32)
    rows.update(mailed_digest=digest(secret))
    opening = f"{link.invited_by} invites you to Anywhere." if link.invited_by else "Welcome to Anywhere."
    text = LINK_TEXT.format(opening=opening, link=_url(secret), until=link.expires_at)
    mail.send_text(link.email, "Create your Anywhere account", text, secret)


def link_of(secret: str) -> SignUpLink:
    """Return the link if it can be used under the present settings; raise LinkNotValid or SignUpClosed."""
    link = _valid_links().filter(Q(shown_digest=digest(secret)) | Q(mailed_digest=digest(secret))).first()
    if link is None:
        raise errors.sign_up_link_not_valid()
    if link.invited_by_id is None:
        _check_admitted(link.email)
    elif selectors.required_provider():
        raise errors.SignUpNotPossible(errors.SSO_IS_REQUIRED)
    return link


@transaction.atomic
def complete(secret: str, name: str, organization: str, password: str) -> Organization:
    """Create the account and return its organization; both have sign-up limits unless an administrator invited."""
    lock_until_commit(f"account:{link_of(secret).email}")
    link = link_of(secret)  # it may have been used while waiting
    allowance = None if link.invited_by else Allowance.objects.get_or_create(mailbox=_mailbox_of(link.email))[0]
    person = new_person(link.email, name, password, allowance=allowance)
    write_audit(None, person, "account.sign_up", ("user", person.pk, person.email))
    try:
        return create_organization(person, organization)
    except SlugTaken:
        stem = slugify(organization).replace("_", "-")[:30].strip("-")
        return create_organization(person, organization, f"{stem}-{secrets.token_hex(3)}")


def _valid_links() -> QuerySet[SignUpLink]:
    is_backed = Q(invited_by=None) | Q(invited_by__is_staff=True, invited_by__is_active=True)
    links = SignUpLink.objects.filter(is_backed, expires_at__gt=timezone.now())
    return links.exclude(email__in=User.objects.values("email"))


def _check_admitted(email: str) -> None:
    chosen = current_settings()
    if not is_open(chosen):
        raise errors.sign_up_closed()
    if chosen.admits == SignUpMode.DOMAINS and email.rpartition("@")[2] not in chosen.domains:
        raise errors.domain_not_admitted()


def _mailbox_of(email: str) -> str:
    name, _, domain = email.rpartition("@")
    return f"{name.partition('+')[0].replace('.', '')}@{domain}"


def _network_of(ip: str) -> str:
    """Return the address, or for IPv6 the network that one subscriber gets."""
    address = addresses.literal(ip)
    if isinstance(address, ipaddress.IPv6Address):
        return str(address.ipv4_mapped or ipaddress.IPv6Network((int(address), 64), strict=False))
    return str(address or "")


def _url(secret: str) -> str:
    return f"{settings.PUBLIC_URL.rstrip('/')}/sign-up#{secret}"
