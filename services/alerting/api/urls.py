"""URL routes of the API for alert rules."""

from django.urls import path

from services.alerting.api import views

urlpatterns = [
    path("services/<uuid:id>/alert-rules/", views.ServiceAlertRules.as_view()),
]
