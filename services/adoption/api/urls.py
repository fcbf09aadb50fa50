"""URL routes of the API for Helm releases that can be adopted."""

from django.urls import path

from services.adoption.api import views

urlpatterns = [
    path("clusters/<uuid:id>/releases/", views.FoundReleases.as_view()),
    path("clusters/<uuid:id>/releases/adopt/", views.AdoptRelease.as_view()),
]
