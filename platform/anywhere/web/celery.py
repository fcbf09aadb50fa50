"""The Celery application: transport for operation ids, and the beat that recovers lost work."""

from __future__ import annotations

import os

from celery import Celery

from anywhere.web.schedule import BEAT_SCHEDULE

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")

app = Celery("anywhere")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks()  # of every installed app
app.conf.beat_schedule = BEAT_SCHEDULE

# These modules register Celery signal handlers.
from anywhere.web import heartbeats, task_connections, task_logs, traces, worker_start  # noqa: E402, F401
