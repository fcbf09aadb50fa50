"""Database and audit records of port forwarding: user, service, duration and traffic."""

from __future__ import annotations

from datetime import timedelta
from uuid import UUID

from django.db import transaction
from django.db.models import F
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from services.core.models import Service
from services.forwarding.models import PortForward

UNUSED_AFTER = timedelta(minutes=3)  # without an open connection; open connections are recorded once a minute


def note(service: Service, user: User, session: UUID, connections: int = 0, sent: int = 0, received: int = 0) -> None:
    """Add to the counters of a user's port-forwarding session; audit its first connection."""
    now = timezone.now()
    with transaction.atomic():
        forward, is_new = PortForward.objects.get_or_create(
            service=service, user=user, session=session, defaults={"seen_at": now}
        )
        PortForward.objects.filter(pk=forward.pk).update(
            connections=F("connections") + connections, sent=F("sent") + sent, received=F("received") + received,
            seen_at=now,
        )  # fmt: skip
        if is_new:
            write_audit(service.organization, user, "service.forward_port", service)


def end_unused() -> int:
    """End the port-forwarding sessions that have no open connection; return their number."""
    unused = PortForward.objects.filter(seen_at__lt=timezone.now() - UNUSED_AFTER)
    ended = 0
    for id_ in list(unused.values_list("pk", flat=True)):
        with transaction.atomic():
            forward = (
                unused.select_for_update(of=("self",))
                .select_related("service__organization", "user")
                .filter(pk=id_)
                .first()
            )
            if forward is None:
                continue
            forward.delete()
            seconds = round((forward.seen_at - forward.created_at).total_seconds())
            detail = {
                "seconds": max(0, seconds), "connections": forward.connections,
                "bytes_sent": forward.sent, "bytes_received": forward.received,
            }  # fmt: skip
            write_audit(forward.service.organization, forward.user, "service.end_forward_port", forward.service, detail)
            ended += 1
    return ended
