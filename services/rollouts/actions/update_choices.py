"""The one setting for a service's updates: announce them, or install them up to a level.

It is stored as an `UpdateChoice` for the level `rollouts` and as a policy for the others, never as both.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import changes
from services.core.models import Service
from services.policies.actions import policies
from services.rollouts import selectors
from services.rollouts.actions import upgrades
from services.rollouts.models import POLICY_KIND, WATCH_MINUTES, Offer, OfferState, UpdateChoice
from services.rollouts.rules.levels import ROLLOUTS


@transaction.atomic
def choose_updates(
    service: Service, user: User, *, automatic: bool, window: Mapping[str, Any] | None, **given: Any
) -> None:
    """Set whether updates are installed automatically, or only announced.

    `level` and `watch_minutes` stay as they are unless they are given. Those of a rollout run in this person's name.
    """
    Service.objects.select_for_update().values("pk").get(pk=service.pk)
    policy = selectors.update_policies().filter(service=service).first()
    before = policy.spec if policy else {"level": ROLLOUTS, "watch_minutes": WATCH_MINUTES}
    spec = {**before, **given, "window": window}
    is_policy = automatic and spec["level"] != ROLLOUTS
    if automatic and not is_policy:
        UpdateChoice.objects.update_or_create(service=service, defaults={"allowed_by": user, "window": window})
    else:
        UpdateChoice.objects.filter(service=service).delete()
    if automatic:
        lost = Offer.objects.filter(service=service, state=OfferState.REFUSED, cause__in=upgrades.NOT_PERMITTED)
        lost.update(state=OfferState.OFFERED, cause="")
    if is_policy and policy:
        policies.change(policy, user, spec)
    elif is_policy:
        policies.add(service, user, POLICY_KIND, spec)
    else:
        selectors.update_policies().filter(service=service).delete()
        subject = ("service", service.pk, service.name)
        detail = {"automatic": automatic, "window": window}
        write_audit(service.organization, user, "service.choose_updates", subject, detail)
    changes.announce("service", [(service.organization_id, service.pk)])
