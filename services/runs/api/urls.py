"""URL routes of the API for runs."""

from django.urls import path

from services.runs.api import views

urlpatterns = [
    path("services/<uuid:id>/runs/", views.ServiceRuns.as_view()),
    path("services/<uuid:id>/runs/<int:number>/", views.ServiceRun.as_view()),
    path("services/<uuid:id>/runs/<int:number>/stop/", views.StopRun.as_view()),
]
