"""The alert sources between a provider and its customers: messages, incidents, and the end of management."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta

from django.db.models import Count, Exists, F, OuterRef, Q, Window
from django.db.models.functions import RowNumber

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.kubernetes.health.sentences import plural
from services.core.models import ManagementGrant, ServiceState
from services.core.rules.providers.causes import title_of
from services.core.selectors import grants
from services.support.actions.incidents import follow_alerts
from services.support.models import Incident, SupportMessage

PREFIX, ENDED_PREFIX = "support:", "unmanaged:"
MAX_UNANSWERED = 10  # of one request that have an alert at a time
ANSWER_SHOWN, END_SHOWN = timedelta(hours=2), timedelta(days=3)


def _with_recovered(failing: Iterable[Observation], prefix: str, known: Known) -> Iterator[Observation]:
    observations = {(observation.organization, observation.key): observation for observation in failing}
    yield from observations.values()
    for organization, key in known:
        if key.startswith(prefix) and (organization, key) not in observations:
            yield Observation(organization, key, is_failing=False)


@source
def support_requests(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield each message of an open request to the other side, until that answers. The text stays in the portal."""
    same_request = SupportMessage.objects.filter(request=OuterRef("request"))
    answers = same_request.filter(created_at__gt=OuterRef("created_at"))
    answers = answers.exclude(is_from_provider=OuterRef("is_from_provider"))
    messages = (
        SupportMessage.objects.filter(~Exists(answers), request__ended_at=None, request__expires_at__gt=now)
        .filter(Q(is_from_provider=False) | Q(created_at__gt=now - ANSWER_SHOWN))
        .annotate(is_first=~Exists(same_request.filter(created_at__lt=OuterRef("created_at"))))
        .annotate(place=Window(RowNumber(), partition_by=F("request"), order_by="-created_at"))
        .filter(place__lte=MAX_UNANSWERED)
        .select_related("request__provider", "request__organization", "request__service__package")
        .defer("text", "request__service__objects_seen", "request__service__values")
    )
    return _with_recovered((_of_message(message, message.is_first) for message in messages), PREFIX, known)


def _of_message(message: SupportMessage, is_first: bool) -> Observation:
    request, service = message.request, message.request.service
    key = f"{PREFIX}{request.pk if is_first else message.pk}"
    if message.is_from_provider:
        return Observation(
            request.organization_id,
            key,
            since=message.created_at,
            code="support.answered",
            title=f"{request.provider.name} sent a message about {service.name}",
            next="Read the message in the service's Settings, under Support.",
            service=Subject(service.pk, service.name),
            package=service.package.name,
        )
    verb = "asks for support with" if is_first else "sent a message about"
    return Observation(
        request.provider.organization_id,
        key,
        since=message.created_at,
        code="support.waiting",
        title=f"{request.organization.name} {verb} {service.package.title}",
        detail=f"You can view the service until {request.expires_at:%Y-%m-%d %H:%M} UTC.",
        next=f"Open the support requests of {request.provider.slug} and answer.",
        package=service.package.name,
        page=f"/p/{request.provider.slug}/support",
    )


@source
def incidents(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield each incident to its provider, one evaluation after the first customer's alert has opened."""
    follow_alerts(now)
    rows = Incident.objects.filter(resolved_at=None, recovered_at=None, alerts__ended_at=None).annotate(
        services=Count("alerts__grant", distinct=True), customers=Count("alerts__grant__organization", distinct=True)
    )
    failing = (
        Observation(
            incident.provider.organization_id,
            incident.alert_key,
            since=incident.started_at,
            severity=incident.severity,
            code="management.incident",
            title=f"{incident.package_title} {incident.version}: {title_of(incident.code)}",
            detail=f"It affects {plural(incident.services, 'managed service')} "
            f"of {plural(incident.customers, 'customer')}.",
            next=f"Open the overview of {incident.provider.slug}, acknowledge the incident and repair its services.",
            package=incident.package,
            labels={"provider": incident.provider.slug},
            page=f"/p/{incident.provider.slug}",
        )
        for incident in rows.select_related("provider")
    )
    return _with_recovered(failing, Incident.PREFIX, known)


@source
def ended_management(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the services that their provider has recently stopped managing: their customer is on call again."""
    ended = ManagementGrant.objects.filter(ended_at__gt=now - END_SHOWN, service__state=ServiceState.PRESENT)
    ended = ended.exclude(provider_reason="").filter(~Exists(grants.active().filter(service=OuterRef("service"))))
    failing = (
        Observation(
            grant.organization_id,
            f"{ENDED_PREFIX}{grant.service_id}",
            since=grant.ended_at,
            code="management.ended",
            title=f"{grant.provider.name} no longer manages {grant.service.name}",
            detail=grant.provider_reason,
            next="The service keeps running. Its alerts now go only to you.",
            cluster=Subject(grant.service.cluster_id, grant.service.cluster.name),
            service=Subject(grant.service_id, grant.service.name),
            package=grant.service.package.name,
            labels={**grant.service.labels, "namespace": grant.service.namespace},
        )
        for grant in ended.select_related("provider", "service__cluster", "service__package").order_by("ended_at")
    )
    return _with_recovered(failing, ENDED_PREFIX, known)
