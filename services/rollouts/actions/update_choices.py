"""Whether the portal announces the updates of a service, or installs them automatically."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import changes
from services.core.models import Service
from services.rollouts.actions.upgrades import PERMISSIONS_LOST
from services.rollouts.models import Offer, OfferState, UpdateChoice


@transaction.atomic
def choose_updates(service: Service, user: User, *, automatic: bool, window: Mapping[str, Any] | None) -> None:
    """Set whether updates are installed automatically in the name of this person, or only announced."""
    if automatic:
        UpdateChoice.objects.update_or_create(service=service, defaults={"allowed_by": user, "window": window})
        lost = Offer.objects.filter(service=service, state=OfferState.REFUSED, cause=PERMISSIONS_LOST)
        lost.update(state=OfferState.OFFERED, cause="")
    else:
        UpdateChoice.objects.filter(service=service).delete()
    subject = ("service", service.pk, service.name)
    detail = {"automatic": automatic, "window": window}
    write_audit(service.organization, user, "service.choose_updates", subject, detail)
    changes.announce("service", [(service.organization_id, service.pk)])
