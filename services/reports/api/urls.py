"""URL routes of the API for reports."""

from django.urls import path

from services.reports.api import views

urlpatterns = [
    path("services/<uuid:id>/reports/", views.Reports.as_view()),
    path("services/<uuid:id>/reports/<slug:name>/", views.ReportOfService.as_view()),
    path("services/<uuid:id>/reports/<slug:name>/cancel/", views.CancelRow.as_view()),
]
