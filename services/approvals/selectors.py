"""How many people must still approve."""

from __future__ import annotations

from anywhere.accounts.models import Membership, Organization, Role
from services.approvals.models import Approval


def needed(organization: Organization, *, is_wanted: bool = True) -> int:
    """Return how many people must approve. The organization's rule holds even where no approval `is_wanted`."""
    return 2 if organization.needs_second_person else int(is_wanted)


def given(approval: Approval) -> int:
    """Return how many people have approved and may still change the organization's services."""
    return Membership.objects.filter(
        organization=approval.organization_id,
        role__gte=Role.MEMBER,
        user__is_active=True,
        user__in=approval.sign_offs.values("user"),
    ).count()
