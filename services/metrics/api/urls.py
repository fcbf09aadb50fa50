"""URL routes of the API for metrics and monitoring."""

from django.urls import path

from services.metrics.api import monitoring, views

urlpatterns = [
    path("services/<uuid:id>/metrics/", views.ServiceMetrics.as_view()),
    path("clusters/<uuid:id>/monitoring/", monitoring.ClusterMonitoring.as_view()),
]
