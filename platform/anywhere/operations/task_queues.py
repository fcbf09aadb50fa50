"""The queues of tasks. Each has its own threads in every worker, so that slow work of one kind delays no other."""

from __future__ import annotations

from dataclasses import dataclass

BACKLOG_TASK = "operations.run_backlog"
SENT_AT = "anywhere_sent_at"  # a header of each message, in epoch seconds; earlier versions do not set it


@dataclass(frozen=True)
class TaskQueue:
    """A queue; `threads` and `per_organization` are limits of each worker."""

    name: str
    title: str
    threads: int
    per_organization: int
    stuck_after_seconds: int


CONTROL = TaskQueue("control", "control", 4, 4, 60)
INTERACTIVE = TaskQueue("interactive", "interactive checks", 4, 3, 120)
# Celery's default queue, which earlier versions use for all tasks: their messages run, their workers get operations.
OPERATIONS = TaskQueue("celery", "operations", 16, 12, 300)
OUTBOUND = TaskQueue("outbound", "outbound calls", 6, 3, 120)
NOTICES = TaskQueue("notices", "notices", 4, 3, 120)  # they must not wait for the silent clusters that they are about
REPOSITORIES = TaskQueue("repositories", "repositories", 4, 2, 600)  # one response may take five minutes
QUEUES = {queue.name: queue for queue in (CONTROL, INTERACTIVE, OPERATIONS, OUTBOUND, NOTICES, REPOSITORIES)}

OF_KIND = {
    "preflight": INTERACTIVE,
    "plan": INTERACTIVE,
    "upgrade_check": INTERACTIVE,
    "fetch": INTERACTIVE,
    "publish": INTERACTIVE,
    "refresh_repository": REPOSITORIES,
}
# The tasks that wait for another server. All others use only the database, and belong to CONTROL.
OF_TASK = {
    "alerts.send_notices": NOTICES,
    "alerts.repeat_open_alerts_to": NOTICES,
    "alerts.send_heartbeat": NOTICES,
    "accounts.mail_invitation": OUTBOUND,
    "accounts.mail_password_reset": OUTBOUND,
    "signon.mail_sign_up": OUTBOUND,
    BACKLOG_TASK: OUTBOUND,
    "catalog.refresh_due_repositories": REPOSITORIES,
    "catalog.fetch_due_icons": REPOSITORIES,
}


def of_kind(kind: str) -> TaskQueue:
    """Return the queue for a kind of operation."""
    return OF_KIND.get(kind, OPERATIONS)
