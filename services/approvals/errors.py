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


class ApprovalRequired(ConflictFault):
    """The cluster requires approval. Nothing was done; `approval` has the `id` and `page` of the request."""

    code = "approval.required"
    title = "This requires approval by another member"


class OwnRequest(ConflictFault):
    """Nobody approves their own request."""

    code = "approval.own_request"
    title = "You cannot approve your own request"


class NotWaiting(ConflictFault):
    """The request was decided, or has expired."""

    code = "approval.not_waiting"
    title = "This request is no longer pending"


class PlanOutdated(ConflictFault):
    """The request would now do something other than its plan says."""

    code = "approval.outdated"
    title = "The plan is outdated"


class CannotCarryOut(ConflictFault):
    """The request is refused at present; it keeps waiting."""

    code = "approval.refused"
    title = "The request cannot be carried out"


class NoSecondPerson(ConflictFault):
    """The rule needs two people who may change services."""

    code = "approval.no_second_person"
    title = "Nobody could approve your requests"


class TooManyWaiting(ConflictFault):
    """One requester has a limited number of waiting requests."""

    code = "approval.too_many"
    title = "You have too many pending approval requests"
