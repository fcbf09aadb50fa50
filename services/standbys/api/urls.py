"""URL routes of the API for standbys."""

from django.urls import path

from services.standbys.api import views

urlpatterns = [
    path("services/<uuid:id>/standbys/", views.Standbys.as_view()),
    path("services/<uuid:id>/standbys/promote/", views.PromoteStandby.as_view()),
    path("services/<uuid:id>/standbys/release/", views.ReleaseFormerPrimary.as_view()),
]
