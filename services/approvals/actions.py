"""Signing an approval."""

from __future__ import annotations

from anywhere.accounts.models import User
from services.approvals import errors
from services.approvals.models import Approval


def sign(approval: Approval, user: User, digest: str, comment: str = "") -> None:
    """Record a person's consent to the content with this digest; the caller checks access and writes the audit entry.

    Raise OtherContent or SignedAlready.
    """
    if digest != approval.digest:
        raise errors.OtherContent(f"What waits for approval has the digest {approval.digest}. Review it again.")
    _, is_new = approval.sign_offs.get_or_create(user=user, defaults={"comment": comment})
    if not is_new:
        raise errors.SignedAlready("A further approval must come from another member.")
