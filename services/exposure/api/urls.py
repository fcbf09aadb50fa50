"""URL routes of the API for public addresses."""

from django.urls import path

from services.exposure.api import views

urlpatterns = [
    path("services/<uuid:id>/public/", views.PublicAccess.as_view()),
]
