"""The channel that a service follows: its versions are offered as upgrades."""

from __future__ import annotations

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from catalog.models import ReleaseChannel
from services.core.models import Service


def follow_channel(service: Service, user: User, channel: ReleaseChannel | None) -> Service:
    """Set the channel whose versions the service is offered (None: the newest versions); return the service."""
    if service.channel_id != (channel.pk if channel else None):
        with transaction.atomic():
            service.channel = channel
            service.save(update_fields=["channel"])
            detail = {"channel": channel.name if channel else ""}
            subject = ("service", service.pk, service.name)
            write_audit(service.organization, user, "service.follow_channel", subject, detail)
    return service
