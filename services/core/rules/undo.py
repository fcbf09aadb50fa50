"""How long an uninstall can be undone. Pure."""

from __future__ import annotations

from datetime import datetime, timedelta

PERIOD = timedelta(days=14)


def restorable_until(until: datetime | None, state: str, cluster_state: str, now: datetime) -> datetime | None:
    """Return the time until which a service with these columns can be restored; None when it cannot."""
    is_open = until is not None and now < until and state == "uninstalled" and cluster_state == "registered"
    return until if is_open else None


def uninstall_summary(*, delete_data: bool, delete_data_later: bool) -> str:
    """Return what an uninstall is asked to do, in words."""
    if delete_data:
        return "Uninstall and delete the data"
    return f"Uninstall and delete the data in {PERIOD.days} days" if delete_data_later else "Uninstall"
