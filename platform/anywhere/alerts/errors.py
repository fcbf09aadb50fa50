"""Errors of alerts: their codes and titles, and the functions that build their detail messages."""

from __future__ import annotations

from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.errors import ConflictFault, UserFault


def not_an_id(name: str) -> InvalidRequest:
    """Return the error for a query parameter that is not an id."""
    return InvalidRequest(f"{name} must be an ID.", fields={name: ["This is not a valid ID."]})


class ChannelNameTaken(ConflictFault):
    """Another channel of the organization has this name."""

    code = "channel.name_taken"
    title = "A channel with this name already exists"


def channel_name_taken(name: str) -> ChannelNameTaken:
    """Return the error for a channel name that is already taken."""
    return ChannelNameTaken(f"The channel {name} already exists.", fields={"name": ["This name is taken."]})


class TooManyChannels(ConflictFault):
    """The organization has reached the maximum number of channels."""

    code = "channel.too_many"
    title = "There are too many channels"


def too_many_channels(most: int) -> TooManyChannels:
    """Return the error that states the channel limit."""
    return TooManyChannels(f"An organization has at most {most} channels. Delete some first.")


class TooManyMutes(ConflictFault):
    """The organization has reached the maximum number of mutes."""

    code = "mute.too_many"
    title = "There are too many mutes"


def too_many_mutes(most: int) -> TooManyMutes:
    """Return the error that states the mute limit."""
    return TooManyMutes(f"An organization has at most {most} mutes. Delete some first.")


class TooManyReceived(ConflictFault):
    """The organization has reached the maximum number of external alerts."""

    code = "alert.too_many"
    title = "There are too many alerts"


def too_many_received(refused: int, most: int) -> TooManyReceived:
    """Return the error with the number of alerts that were refused, and the limit."""
    return TooManyReceived(f"{refused} alerts were rejected: an organization has at most {most} external alerts.")


class ChannelUnavailable(UserFault):
    """The portal lacks a setting that this kind of channel needs."""

    code = "channel.unavailable"
    title = "The portal is not configured for this kind of channel"


class NotDelivered(UserFault):
    """A message did not reach its receiver; `retryable` says whether a later attempt may succeed."""

    code = "channel.not_delivered"
    title = "The notification was not delivered"

    def __init__(self, detail: str, *, retryable: bool = False) -> None:
        super().__init__(detail)
        self.retryable = retryable


def no_member(email: str) -> InvalidRequest:
    """Return the error for quiet hours that name a person outside the organization."""
    reason = f"{email} is not a member of this organization."
    return InvalidRequest(reason, fields={"quiet_hours.person": [reason]})


def no_time_zone(email: str) -> InvalidRequest:
    """Return the error for quiet hours that name a person without a time zone."""
    reason = f"The account of {email} has no time zone. Have it set there, or choose a time zone for these hours."
    return InvalidRequest(reason, fields={"quiet_hours.person": [reason]})


def other_time_zone(email: str, zone: str) -> InvalidRequest:
    """Return the error for quiet hours that name a person and a time zone that is not theirs."""
    reason = f"The time zone of {email} is {zone}. Leave out `person` for a fixed time zone."
    return InvalidRequest(reason, fields={"quiet_hours.time_zone": [reason]})
