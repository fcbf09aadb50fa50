"""The portal as a WSGI application."""

from __future__ import annotations

import gc
import os

from django.core.wsgi import get_wsgi_application
from django.urls import get_resolver

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
application = get_wsgi_application()
get_resolver().resolve("/readyz")  # imports the views
gc.freeze()  # a full collection would otherwise scan all loaded code again, while every request waits

from anywhere.web import heartbeats  # noqa: E402  (it needs the settings)

heartbeats.start("web", lambda: 0)
