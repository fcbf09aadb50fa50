"""What the successor of a service inherits of its policies."""

from __future__ import annotations

from django.utils import timezone

from anywhere.lib.inheritance import Occasion
from catalog.rules.values import find
from services.core.models import Service
from services.policies import selectors
from services.policies.models import Override, Policy


def inherit_policies(original: Service, heir: Service, occasion: Occasion) -> None:
    """Copy the original's policies to the heir, replacing those of the same kind and key."""
    now = timezone.now()
    for policy in original.policies.filter(is_leaving=False):
        place = {"service": heir, "kind": policy.kind, "key": policy.key}
        row = Policy.objects.select_for_update().filter(**place).first() or Policy(**place)
        row.spec, row.saved_at, row.next_at, row.is_leaving, row.epoch = policy.spec, now, now, False, row.epoch + 1
        if policy.kind == "schedule":  # a run that has waited for the move is still due
            row.saved_at, row.memory = policy.saved_at, policy.memory
        row.save()


def inherit_overrides(original: Service, heir: Service, occasion: Occasion) -> None:
    """Keep the person's values beneath those that the heir got from the original's policies.

    A standby has the value from when it was created, which may be an earlier one of the policy.
    """
    for row in selectors.overrides(original):
        value = find(heir.values, row.path)
        if value is not None and not selectors.edits_of_people(heir, row.path).exists():
            chosen = {"kind": row.kind, "value": value, "own": row.own, "generation": heir.generation}
            Override.objects.update_or_create(service=heir, path=row.path, defaults=chosen)
