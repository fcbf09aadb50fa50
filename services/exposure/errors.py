"""Errors of making a service public."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, UserFault
from anywhere.operations.errors import OperationFailed

NOT_DECLARED = "Its package has no public address with these settings."
NEEDS_UPDATE = "Update it to the latest version of its package first, which has TLS."
NOT_RUNNING = "It is not running."


class NotPublishable(ConflictFault):
    """The service cannot be made public or private now."""

    code = "public.not_possible"
    title = "Its public address cannot be changed now"


class InvalidAddress(UserFault):
    """An allowed address is neither an IP address nor a range."""

    code = "public.invalid_address"
    title = "This is not an IP address or range"


def no_address(minutes: int) -> OperationFailed:
    """Return the failure of a load balancer that gets no address."""
    return OperationFailed(
        f"The cluster gave its load balancer no address within {minutes} minutes. A cluster outside a cloud needs a "
        "controller for that, such as MetalLB.",
        code="public.no_address",
        title="It has no public address",
        kept="It requires TLS, and accepts the allowed addresses once it has one. Then make it public again.",
    )
