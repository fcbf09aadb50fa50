"""URL routes of the rollouts API."""

from django.urls import path

from services.rollouts.api import views

urlpatterns = [
    path("providers/<slug:slug>/rollouts/", views.Rollouts.as_view()),
    path("rollouts/<uuid:id>/", views.OneRollout.as_view()),
    path("rollouts/<uuid:id>/pause/", views.Pause.as_view()),
    path("rollouts/<uuid:id>/continue/", views.Continue.as_view()),
    path("rollouts/<uuid:id>/everybody/", views.OfferToEverybody.as_view()),
    path("rollouts/<uuid:id>/stop/", views.Stop.as_view()),
    path("services/<uuid:id>/updates/", views.ServiceUpdates.as_view()),
]
