"""URL routes of the support API."""

from django.urls import path

from services.support.api import managed_views, management_views, views

urlpatterns = [
    path("services/<uuid:id>/support/", views.ServiceSupport.as_view()),
    path("support/<uuid:id>/", views.OneSupport.as_view()),
    path("support/<uuid:id>/messages/", views.SupportMessages.as_view()),
    path("providers/<slug:slug>/support/", views.ProviderSupport.as_view()),
    path("providers/<slug:slug>/support/<uuid:id>/", views.ProviderSupportStatus.as_view()),
    path("providers/<slug:slug>/support/<uuid:id>/logs/", views.ProviderSupportLogs.as_view()),
    path("providers/<slug:slug>/support/<uuid:id>/messages/", views.ProviderSupportMessages.as_view()),
    path("services/<uuid:id>/management/", management_views.ServiceManagement.as_view()),
    path("providers/<slug:provider>/packages/<slug:name>/management/", management_views.PackageManagement.as_view()),
    path("providers/<slug:slug>/managed/", managed_views.ManagedServices.as_view()),
    path("providers/<slug:slug>/managed/<uuid:grant>/", managed_views.ManagedService.as_view()),
    path("providers/<slug:slug>/managed/<uuid:grant>/logs/", managed_views.ManagedLogs.as_view()),
    path("providers/<slug:slug>/managed/<uuid:grant>/metrics/", managed_views.ManagedMetrics.as_view()),
    path("providers/<slug:slug>/managed/<uuid:grant>/actions/", managed_views.ManagedActions.as_view()),
    path("providers/<slug:slug>/managed/<uuid:grant>/end/", managed_views.ManagedEnd.as_view()),
    path("providers/<slug:slug>/incidents/", managed_views.Incidents.as_view()),
    path("providers/<slug:slug>/incidents/<uuid:id>/", managed_views.OneIncident.as_view()),
    path("providers/<slug:slug>/incidents/<uuid:id>/services/", managed_views.IncidentServices.as_view()),
    path("providers/<slug:slug>/incidents/<uuid:id>/updates/", managed_views.IncidentUpdates.as_view()),
]
