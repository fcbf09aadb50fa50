"""Actions of both sides on a support request, with audit entries in the trail of the service's organization."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from django.db import IntegrityError, transaction
from django.db.models.signals import ModelSignal, post_delete
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Membership, Role, User
from anywhere.operations import changes
from services.core.models import Service
from services.support import errors
from services.support.models import SupportMessage, SupportRequest, SupportView


def ask(service: Service, user: User, text: str, hours: int, *, shows_logs: bool) -> SupportRequest:
    """Show the service to its provider for `hours` and return the request; raise RequestOpen if one is open."""
    provider = service.package.provider
    if provider.is_repository:
        raise errors.nobody(service.package.name, provider.slug)
    now = timezone.now()
    try:
        with transaction.atomic():
            SupportRequest.objects.filter(service=service, ended_at=None, expires_at__lte=now).update(ended_at=now)
            found = SupportRequest.objects.create(
                service=service,
                organization=service.organization,
                provider=provider,
                created_by=user,
                shows_logs=shows_logs,
                expires_at=now + timedelta(hours=hours),
            )
            SupportMessage.objects.create(request=found, author=user, is_from_provider=False, text=text)
            detail = {"provider": provider.slug, "hours": hours, "logs": shows_logs}
            write_audit(service.organization, user, "service.ask_support", service, detail)
            _announce(found)
    except IntegrityError:
        raise errors.request_open(service.name) from None
    return found


def write(request: SupportRequest, user: User, text: str, *, is_from_provider: bool) -> SupportMessage:
    """Add a message and return it; raise RequestEnded if the request has ended or expired."""
    if not request.is_open(timezone.now()):
        raise errors.request_ended()
    with transaction.atomic():
        side = {"provider": request.provider.slug, "from_provider": is_from_provider}
        write_audit(request.organization, user, "service.support_message", request.service, side)
        _announce(request)
        return SupportMessage.objects.create(request=request, author=user, is_from_provider=is_from_provider, text=text)


def end(request: SupportRequest, user: User) -> SupportRequest:
    """End the request and return it; the provider can no longer view the service."""
    with transaction.atomic():
        if SupportRequest.objects.filter(pk=request.pk, ended_at=None).update(ended_at=timezone.now()):
            write_audit(request.organization, user, "service.end_support", request.service)
            _announce(request)
    request.refresh_from_db(fields=["ended_at"])
    return request


def end_with_role(instance: Membership | User, signal: ModelSignal, **_: Any) -> None:
    """End the requests of a person who is removed, demoted, limited or disabled: they may work for the provider."""
    if isinstance(instance, User):
        if instance.is_active:
            return
        own = SupportRequest.objects.filter(created_by=instance)
    elif signal is post_delete or instance.role < Role.MEMBER:
        own = SupportRequest.objects.filter(created_by=instance.user_id, organization=instance.organization_id)
    elif instance.place:
        own = SupportRequest.objects.filter(created_by=instance.user_id, organization=instance.organization_id)
        own = own.exclude(service__cluster=instance.cluster_id, service__namespace=instance.namespace)
    else:
        return
    for request in own.filter(ended_at=None).select_related("provider"):
        own.filter(pk=request.pk).update(ended_at=timezone.now())
        _announce(request)


def record_view(request: SupportRequest, user: User, what: str) -> None:
    """Record the provider's view of the service before responding; raise RequestEnded or LogsNotShown."""
    with transaction.atomic():
        found = SupportRequest.objects.select_for_update().get(pk=request.pk)
        if not found.is_open(timezone.now()):
            raise errors.request_ended()
        if what == "logs" and not found.shows_logs:
            raise errors.logs_not_shown()
        SupportView.objects.create(request=found, viewer=user, what=what)
        detail = {"provider": request.provider.slug, "what": what}
        write_audit(request.organization, user, "service.support_view", request.service, detail)
        _announce(request)


def _announce(request: SupportRequest) -> None:
    sides = {request.organization_id, request.provider.organization_id}
    changes.announce("support", [(organization, request.pk) for organization in sides])
