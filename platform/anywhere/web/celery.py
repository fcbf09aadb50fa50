"""The Celery application: transport for operation ids, and the beat that recovers lost work."""

from __future__ import annotations

import os
import time
from typing import Any

from celery import Celery
from celery.signals import before_task_publish

from anywhere.operations.task_queues import CONTROL, OF_TASK, QUEUES, SENT_AT
from anywhere.web.schedule import BEAT_SCHEDULE

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
os.environ.setdefault("CELERY_SKIP_CHECKS", "1")  # Django's system checks fail while the database is away

app = Celery("anywhere")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks()  # of every installed app
app.conf.beat_schedule = BEAT_SCHEDULE
app.conf.beat_scheduler = "anywhere.web.beat_scheduler:SharedScheduler"
app.conf.task_queues = {name: {"routing_key": name} for name in QUEUES}
app.conf.task_routes = {task: {"queue": queue.name} for task, queue in {**OF_TASK, "*": CONTROL}.items()}
app.conf.worker_concurrency = sum(queue.threads for queue in QUEUES.values())


@before_task_publish.connect
def note_time(headers: dict[str, Any], **kwargs: Any) -> None:
    """Write into each message when it was sent, which tells whether its queue is stuck."""
    headers.setdefault(SENT_AT, time.time())


# These modules register Celery signal handlers.
from anywhere.web import heartbeats, task_connections, task_logs, traces, worker_start  # noqa: E402, F401
