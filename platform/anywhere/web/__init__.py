"""The composition root: settings, URLs, processes. Importing it makes the Celery application the default one."""

import gc

from anywhere.web.celery import app as celery_app

# By default Python collects garbage after 700 new objects: many times per request or per chunk of a log.
gc.set_threshold(10_000, 3, 3)

__all__ = ["celery_app"]
