"""The composition root: settings, addresses, processes. Importing it makes the Celery application the default one."""

import gc

from anywhere.web.celery import app as celery_app

# By default Python looks for cycles after 700 new objects: many times for one request or one part of a log.
gc.set_threshold(10_000, 3, 3)

__all__ = ["celery_app"]
