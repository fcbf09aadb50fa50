"""When the alert of a wider cause, such as a lost node, replaces the alert of a service that fails with it.

It does so only for the services that its message named. Any other failure near it gets its own alert once it has lasted
(`lifecycle.LASTING`), so that every failure is in some message.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from anywhere.alerts.rules.lifecycle import LASTING

AFTER_RECOVERY = timedelta(minutes=3)  # pods and rules recover later than their node or cluster
SEVERITIES = ("critical", "warning", "info")


@dataclass(frozen=True)
class WiderCause:
    """A cause that fails, or did until a moment ago. `named` has the services in its message, by severity."""

    is_failing: bool
    since: datetime  # when `is_failing` last changed
    is_open: bool = False
    is_unsteady: bool = False
    named: Mapping[str, str] = field(default_factory=dict)


def covers(wider: WiderCause, service: str, severity: str, since: datetime, now: datetime) -> bool:
    """Return whether the wider cause stands for a failure of the service that began at `since`."""
    if wider.is_unsteady:
        return False
    if wider.is_failing and not wider.is_open:  # its message is about to be sent
        return now - min(since, wider.since) < LASTING
    is_named = wider.named.get(service) in SEVERITIES[: SEVERITIES.index(severity) + 1]
    return is_named and (wider.is_failing or since <= wider.since)
