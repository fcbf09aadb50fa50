"""URL routes of the API for the sample project."""

from django.urls import path

from services.samples.api import views

urlpatterns = [path("organizations/<slug:org>/sample/", views.Sample.as_view())]
