"""URL routes of the recovery API."""

from django.urls import path

from services.recovery.api import views

urlpatterns = [path("organizations/<slug:org>/backup-storage/recovery/", views.RecoverBackups.as_view())]
