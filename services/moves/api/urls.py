"""URL routes of the API for moves."""

from django.urls import path

from services.moves.api import views

urlpatterns = [
    path("services/<uuid:id>/move/", views.Move.as_view()),
    path("services/<uuid:id>/move/plan/", views.PlanMove.as_view()),
]
