"""URL routes of the API for logs."""

from django.urls import path

from services.logs.api import stream

urlpatterns = [
    path("services/<uuid:id>/logs/", stream.logs),
]
