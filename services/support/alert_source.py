"""The alert source for support requests: the provider's organization is notified through its channels."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from django.db.models import Exists, OuterRef

from anywhere.alerts.observations import Known, Observation, source
from services.support.models import SupportMessage, SupportRequest

PREFIX = "support:"


@source
def support_requests(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the open requests that the provider has not answered as failing, and other known requests as recovered."""
    answers = SupportMessage.objects.filter(request=OuterRef("pk"), is_from_provider=True)
    waiting = SupportRequest.objects.filter(~Exists(answers), ended_at=None, expires_at__gt=now)
    there = set()
    for row in waiting.select_related("provider", "organization", "service__package").only(
        "created_at", "expires_at", "provider__organization_id", "provider__slug", "organization__name",
        "service__package__title", "service__package__name",
    ):  # fmt: skip
        key = f"{PREFIX}{row.pk}"
        there.add((row.provider.organization_id, key))
        yield Observation(
            row.provider.organization_id,
            key,
            since=row.created_at,
            severity="warning",
            source="portal",
            code="support.waiting",
            title=f"{row.organization.name} asks for support with {row.service.package.title}",
            detail=f"You can view the service until {row.expires_at:%Y-%m-%d %H:%M} UTC.",
            next=f"Open the support requests of {row.provider.slug} and answer.",
            package=row.service.package.name,
            page=f"/p/{row.provider.slug}/support",
        )
    for organization, key in known:
        if key.startswith(PREFIX) and (organization, key) not in there:
            yield Observation(organization, key, is_failing=False)
