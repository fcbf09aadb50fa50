"""Errors of approvals."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault


class OtherContent(ConflictFault):
    """The person has reviewed something other than what waits for approval."""

    code = "approval.other_content"
    title = "The digest does not match"


class SignedAlready(ConflictFault):
    """One person cannot count twice."""

    code = "approval.signed_already"
    title = "You have already approved this"
