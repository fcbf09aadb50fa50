"""When a cron schedule runs in its time zone: once in an hour that the clocks skip, once in one that they repeat."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from functools import lru_cache
from itertools import islice, pairwise, takewhile
from zoneinfo import ZoneInfo

from cronsim import CronSim, CronSimError

MIN_INTERVAL = timedelta(minutes=5)
RUNS_CHECKED = 30  # more than fit into two hours, so the gap between two hours is among them


def problem(expression: str, now: datetime) -> str:
    """Return why the expression cannot be a schedule; "" when it can."""
    if len(expression.split()) != 5:
        return "Enter five fields: minute, hour, day, month, day of the week. 0 8 * * 1-5 is 08:00 on weekdays."
    try:
        runs = next_runs(expression, "UTC", now, RUNS_CHECKED)
    except (CronSimError, ValueError) as error:
        return f"{error}." if isinstance(error, CronSimError) else "This is not a cron expression."
    if not runs:
        return "This schedule never runs."
    if any(later - earlier < MIN_INTERVAL for earlier, later in pairwise(runs)):
        return "Runs must be at least five minutes apart."
    return ""


def next_runs(expression: str, zone: str, after: datetime, count: int) -> list[datetime]:
    """Return the first runs after a time."""
    runs = (run.astimezone(UTC) for run in CronSim(expression, after.astimezone(ZoneInfo(zone))))
    # During a repeated hour, cronsim also yields a run from the first pass of that hour.
    return list(islice((run for run in runs if run > after), count))


@lru_cache(maxsize=256)
def longest_interval(expression: str) -> timedelta:
    """Return the longest time between two days on which it runs."""
    daily = " ".join(["0", "0", *expression.split()[2:]])
    runs = takewhile(lambda day: day.year < 4, CronSim(daily, datetime.min))  # any three years
    return max((later - earlier for earlier, later in pairwise(runs)), default=timedelta.max)


def last_run(expression: str, zone: str, after: datetime, now: datetime) -> datetime | None:
    """Return the newest run between two times, `now` included; None when there is none."""
    newest = None
    for local in CronSim(expression, after.astimezone(ZoneInfo(zone))):
        run = local.astimezone(UTC)
        if run > now:
            break
        newest = run if run > after else newest
    return newest


def in_words(expression: str) -> str:
    """Return the schedule in English, such as "at 08:00 on Monday through Friday"."""
    text: str = CronSim(expression, datetime.min).explain()
    return text[:1].lower() + text[1:]
