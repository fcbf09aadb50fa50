"""Database connections in a worker: reused across tasks, as the web process reuses them across requests.

Celery would close them around each task, and a new one costs as much processor time as a dozen statements.
"""

from __future__ import annotations

from typing import Any

from celery.signals import task_postrun, task_prerun
from django.db import close_old_connections


@task_prerun.connect
@task_postrun.connect
def close_unusable_connections(sender: Any, **kwargs: Any) -> None:
    """Close this thread's connection when it is too old or broken; eager tasks, as in tests, leave it open."""
    if not sender.request.is_eager:
        close_old_connections()
