"""Database and audit records of consoles: open, heartbeat, close. Input is never recorded."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from services.consoles import errors
from services.consoles.models import OpenConsole
from services.core.models import Service

LOST_AFTER = timedelta(seconds=60)  # without a heartbeat


def open_console(service: Service, user: User, name: str, pod: str, container: str) -> OpenConsole:
    """Record and return a new open console; raise TooManyRequests when the user has reached the limit."""
    now = timezone.now()
    with transaction.atomic():
        User.objects.select_for_update().get(pk=user.pk)  # serializes concurrent checks of the limit
        most = settings.CONSOLES_PER_PERSON
        if OpenConsole.objects.filter(user=user, seen_at__gt=now - LOST_AFTER).count() >= most:
            raise errors.too_many_consoles(most)
        made = OpenConsole.objects.create(
            service=service, user=user, name=name, pod=pod, container=container, seen_at=now
        )
        write_audit(service.organization, user, "service.open_console", service, _place(made))
    return made


def keep_console(console: OpenConsole) -> None:
    """Record a heartbeat of an open console."""
    OpenConsole.objects.filter(pk=console.pk).update(seen_at=timezone.now())


def close_console(console: OpenConsole, why: str) -> None:
    """Delete an open console and audit its duration and why it ended; idempotent."""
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
    """Close consoles whose portal process stopped sending heartbeats; return their number."""
    lost = list(OpenConsole.objects.filter(seen_at__lt=timezone.now() - LOST_AFTER))
    for console in lost:
        close_console(console, "lost")
    return len(lost)


def _place(console: OpenConsole) -> dict[str, Any]:
    return {"console": console.name, "pod": console.pod, "container": console.container}
