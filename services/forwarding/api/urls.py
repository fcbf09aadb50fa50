"""URL routes of the API for forwarded ports."""

from django.urls import path

from services.forwarding.api import views

urlpatterns = [
    path("services/<uuid:id>/forward/", views.ServiceForward.as_view()),
]
