"""Dismissing items of the list, for the whole organization, and bringing them back."""

from __future__ import annotations

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from services.home import errors, selectors
from services.home.models import ALERTS, Dismissal


@transaction.atomic
def dismiss(organization: Organization, user: User, key: str) -> None:
    """Take an item off the list; raise NothingToDismiss. The one about alerts returns with the next such service."""
    found = next((one for one in selectors.everything(organization) if one.get("key") == key), None)
    if found is None:
        raise errors.not_listed()
    services = [pk for pk, _ in selectors.unnotified(organization)] if key == ALERTS else [found["service"]["id"]]
    rows = [Dismissal(service_id=pk, what=key.partition(":")[0]) for pk in services]
    Dismissal.objects.bulk_create(rows, ignore_conflicts=True)
    write_audit(organization, user, "organization.dismiss_item", organization, {"summary": found["title"]})


@transaction.atomic
def show_dismissed(organization: Organization, user: User) -> None:
    """Put all dismissed items back whose cause is still there."""
    if selectors.dismissals(organization).delete()[0]:
        write_audit(organization, user, "organization.show_dismissed_items", organization)
