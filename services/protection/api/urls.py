"""URL routes of the API for protection and backups."""

from django.urls import path

from services.protection.api import views

urlpatterns = [
    path("organizations/<slug:org>/backups/", views.OrganizationBackups.as_view()),
    path("services/<uuid:id>/protection/", views.ServiceProtection.as_view()),
    path("services/<uuid:id>/backups/", views.ServiceBackups.as_view()),
]
