"""URL routes of the API for right-sizing."""

from django.urls import path

from services.sizing.api import views

urlpatterns = [path("services/<uuid:id>/right-sizing/", views.ServiceRightSizing.as_view())]
