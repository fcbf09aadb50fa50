"""URL routes of the metering API."""

from django.urls import path

from services.metering.api import views

urlpatterns = [
    path("organizations/<slug:org>/usage/", views.MonthlyUsage.as_view()),
    path("organizations/<slug:org>/usage/export/", views.UsageExport.as_view()),
    path("providers/<slug:slug>/usage/", views.ProviderUsage.as_view()),
    path("providers/<slug:slug>/usage/export/", views.ProviderUsageExport.as_view()),
    path("providers/<slug:provider>/packages/<slug:name>/prices/", views.Prices.as_view()),
    path("providers/<slug:provider>/packages/<slug:name>/prices/<uuid:id>/", views.OnePrice.as_view()),
]
