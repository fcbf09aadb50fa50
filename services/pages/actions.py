"""Access to the web pages of services: a one-time code from the portal is exchanged for a cookie on the page's host."""

from __future__ import annotations

import secrets
from datetime import timedelta

from django.db import IntegrityError, transaction
from django.http import HttpRequest
from django.utils import timezone

from anywhere.accounts import sessions
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.accounts.tokens import digest
from services.approvals import credentials
from services.core import access
from services.core.models import Service, ServiceState
from services.pages import errors
from services.pages.models import PageVisit, ServicePage

CODE_LIFE = timedelta(seconds=30)
LETTERS = "abcdefghijkmnpqrstuvwxyz23456789"
VISIT_LIFE = timedelta(hours=12)  # then the portal authorizes again, without a click for a signed-in user


def pages_of(service: Service, names: list[str]) -> dict[str, ServicePage]:
    """Return the host name records of these pages; a page without one is assigned a permanent host name."""
    found = {page.name: page for page in ServicePage.objects.filter(service=service, name__in=names)}
    for name in names:
        if name not in found:
            found[name] = _named(service, name)
    return found


def _named(service: Service, name: str) -> ServicePage:
    try:
        with transaction.atomic():
            return ServicePage.objects.create(service=service, name=name, label=_new_label(service))
    except IntegrityError:  # a concurrent request created it
        return ServicePage.objects.get(service=service, name=name)


def _new_label(service: Service) -> str:
    return f"{service.name[:40].rstrip('-')}-{''.join(secrets.choice(LETTERS) for _ in range(10))}"


def page_for(user: User | None, label: str) -> ServicePage:
    """Return the page with this host name label; raise AppError unless the user may open it."""
    page = ServicePage.objects.filter(label=label).first()
    if page is None:
        raise errors.page_not_found()
    page.service = access.get_service(user, page.service_id, to="reveal")
    if page.service.state != ServiceState.PRESENT:
        raise errors.page_of_uninstalled(page.service.name)
    credentials.check(page.service, user)
    return page


def begin(page: ServicePage, user: User, session_cookie: str) -> str:
    """Return a one-time code that is valid for 30 seconds and grants access to the page while the session lasts."""
    now, code = timezone.now(), secrets.token_urlsafe(32)
    session_key = sessions.stored_key(session_cookie)
    PageVisit.objects.filter(expires_at__lt=now).delete()
    PageVisit.objects.create(
        page=page, user=user, session_key=session_key, digest=digest(code), expires_at=now + CODE_LIFE
    )
    return code


def enter(label: str, code: str) -> str:
    """Exchange a code for this host name for a cookie and return it; "" when the code is invalid or already used."""
    now, cookie = timezone.now(), secrets.token_urlsafe(32)
    waiting = PageVisit.objects.filter(digest=digest(code), is_entered=False, page__label=label, expires_at__gt=now)
    with transaction.atomic():
        if not waiting.update(digest=digest(cookie), is_entered=True, expires_at=now + VISIT_LIFE):
            return ""
        visit = PageVisit.objects.select_related("page__service__organization", "user").get(digest=digest(cookie))
        service = visit.page.service
        write_audit(service.organization, visit.user, "service.open_page", service, {"page": visit.page.name})
    return cookie


def visited_page(label: str, cookie: str) -> tuple[ServicePage, User]:
    """Return a cookie's page with its service, and its user; raise AppError unless that user still has access."""
    found = PageVisit.objects.filter(digest=digest(cookie), is_entered=True, expires_at__gt=timezone.now())
    visit = found.filter(page__label=label).first() if cookie else None
    if visit is None:
        raise errors.visit_ended()
    user = _signed_in(visit.session_key)
    if user is None or user.pk != visit.user_id:
        visit.delete()
        raise errors.visit_ended()
    return page_for(user, label), user


def _signed_in(session_key: str) -> User | None:
    """Return the user of a session; None once the session has ended, for example by a password change."""
    request = HttpRequest()
    request.session = sessions.by_stored_key(session_key)
    return sessions.user_of(request)
