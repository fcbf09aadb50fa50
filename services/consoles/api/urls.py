"""URL routes of the API for consoles."""

from django.urls import path

from services.consoles.api import views

urlpatterns = [
    path("services/<uuid:id>/consoles/", views.ServiceConsoles.as_view()),
]
