"""URL routes of the API for copying, promoting and removing environments."""

from django.urls import path

from services.environments.api import views

urlpatterns = [
    path("environments/<uuid:id>/copy/", views.CopyEnvironment.as_view()),
    path("environments/<uuid:id>/promote/", views.PromoteEnvironment.as_view()),
    path("environments/<uuid:id>/remove/", views.RemoveEnvironment.as_view()),
]
