"""Consoles as the database and the audit trail know them: opened, still there, closed. Never what is typed."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from services import errors
from services.models import OpenConsole, Service

LOST_AFTER = timedelta(seconds=60)  # without a sign of life


def open_console(service: Service, user: User, name: str, pod: str, container: str) -> OpenConsole:
    """Return the new open console; TooManyRequests when the person has as many as they may."""
    now = timezone.now()
    with transaction.atomic():
        User.objects.select_for_update().get(pk=user.pk)  # two at once are counted one after the other
        most = settings.CONSOLES_PER_PERSON
        if OpenConsole.objects.filter(user=user, seen_at__gt=now - LOST_AFTER).count() >= most:
            raise errors.too_many_consoles(most)
        made = OpenConsole.objects.create(
            service=service, user=user, name=name, pod=pod, container=container, seen_at=now
        )
        write_audit(service.organization, user, "service.open_console", service, _place(made))
    return made


def keep_console(console: OpenConsole) -> None:
    """Note that a console is still open."""
    OpenConsole.objects.filter(pk=console.pk).update(seen_at=timezone.now())


def close_console(console: OpenConsole, why: str) -> None:
    """Remove an open console and record how long it was open, and why it ended; once."""
    with transaction.atomic():
        found = (
            OpenConsole.objects.select_for_update(of=("self",))
            .select_related("service__organization", "user")
            .filter(pk=console.pk)
            .first()
        )
        if found is None:
            return
        found.delete()
        end = found.seen_at if why == "lost" else timezone.now()
        detail = {**_place(found), "seconds": max(0, round((end - found.created_at).total_seconds())), "why": why}
        write_audit(found.service.organization, found.user, "service.close_console", found.service, detail)


def close_lost() -> int:
    """Return how many consoles were closed whose process of the portal has not been heard of."""
    lost = list(OpenConsole.objects.filter(seen_at__lt=timezone.now() - LOST_AFTER))
    for console in lost:
        close_console(console, "lost")
    return len(lost)


def _place(console: OpenConsole) -> dict[str, Any]:
    return {"console": console.name, "pod": console.pod, "container": console.container}
