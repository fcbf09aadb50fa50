"""URL routes of the API for drift and repairs."""

from django.urls import path

from services.healing.api import views

urlpatterns = [
    path("services/<uuid:id>/healing/", views.ServiceHealing.as_view()),
    path("services/<uuid:id>/healing/revert/", views.Revert.as_view()),
    path("services/<uuid:id>/healing/accept/", views.Accept.as_view()),
    path("services/<uuid:id>/healing/repair/", views.Repair.as_view()),
]
