"""URL routes of sets."""

from django.urls import path

from services.sets.api import editor_schema, views
from services.sets.rules.schema import PATH

urlpatterns = [path("organizations/<slug:org>/apply/", views.ApplySet.as_view())]
root_urlpatterns = [path(PATH, editor_schema.serve)]
