"""URL routes of the API for the timeline."""

from django.urls import path

from services.timeline.api import views

urlpatterns = [
    path("services/<uuid:id>/timeline/", views.ServiceTimeline.as_view()),
]
