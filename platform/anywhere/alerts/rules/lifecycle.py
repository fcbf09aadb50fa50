"""The lifecycle of an alert, as a pure function of the observations of its cause and their times.

    pending ──lasts──▶ open ──well again──▶ resolved ──fails again──▶ open
                        │  ▲
        4 turns in 30 minutes: unsteady, until it works for 15 minutes or a failure lasts

"Unknown" is no observation: nothing happens then.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

MIN_DURATION = timedelta(seconds=30)  # how long a cause must last before it counts, so that a wider cause can cover it
# A failure that lasts this long is reported, however it flapped before and whatever fails beside it. It is two minutes,
# less the time that evaluations may miss at either end.
LASTING = timedelta(seconds=100)
FLAP_TRANSITIONS = 4
WITHIN = timedelta(minutes=30)
STEADY = timedelta(minutes=15)
FIRST_REMINDER, NEXT_REMINDERS = timedelta(hours=3), timedelta(days=1)

PENDING, OPEN, RESOLVED = "pending", "open", "resolved"
OPENED, UNSTEADY = "opened", "unsteady"


@dataclass(frozen=True)
class Lifecycle:
    """The history of an alert. `unsent_event` is the event that receivers have not been sent yet, or ""."""

    state: str
    is_failing: bool
    since: datetime  # when `is_failing` last changed
    turns: tuple[datetime, ...]
    is_unsteady: bool = False
    unsent_event: str = ""


def begin(since: datetime, now: datetime) -> Lifecycle:
    """Return the lifecycle of a newly observed cause that has been failing since `since`."""
    return _settle(Lifecycle(PENDING, True, min(since, now), (now,)), now, MIN_DURATION)


def observe(
    current: Lifecycle,
    is_failing: bool,
    now: datetime,
    since: datetime | None = None,
    opens_after: timedelta = MIN_DURATION,
) -> Lifecycle:
    """Return the lifecycle after the cause was observed as failing or healthy; `since` is when a failure began."""
    if current.is_failing != is_failing:
        turns = (*(turn for turn in current.turns if now - turn < WITHIN), now)
        began = min(max(since, current.since), now) if since and is_failing else now
        current = replace(current, is_failing=is_failing, since=began, turns=turns)
        if len(turns) >= FLAP_TRANSITIONS and not current.is_unsteady:
            return replace(current, state=OPEN, is_unsteady=True, unsent_event=UNSTEADY)
    return _settle(current, now, opens_after)


def _settle(current: Lifecycle, now: datetime, opens_after: timedelta) -> Lifecycle:
    """Return the lifecycle, opened or resolved if the cause has been stable for long enough."""
    if current.state == PENDING and not current.is_failing:  # nobody was notified of it
        return current
    to_open, to_resolve = (LASTING, STEADY) if current.is_unsteady else (opens_after, MIN_DURATION)
    if now - current.since < (to_open if current.is_failing else to_resolve):
        return current
    state = OPEN if current.is_failing else RESOLVED
    if state == current.state and not current.is_unsteady:
        return current
    unsent_event = OPENED if current.is_failing else RESOLVED
    turns = () if current.is_unsteady else current.turns
    return replace(current, state=state, is_unsteady=False, turns=turns, unsent_event=unsent_event)


def next_reminder(started_at: datetime, now: datetime) -> datetime:
    """Return the time of the next reminder for an alert that opened at `started_at`."""
    first = started_at + FIRST_REMINDER
    return first if first > now else now + NEXT_REMINDERS
