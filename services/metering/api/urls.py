"""URL routes of the metering API."""

from django.urls import path

from services.metering.api import estimate_views, public_views, statement_views, views

urlpatterns = [
    path("catalog/public/", public_views.PublicPackages.as_view()),
    path("catalog/public/icon/", public_views.PublicPackageIcon.as_view()),
    path("organizations/<slug:org>/usage/", views.MonthlyUsage.as_view()),
    path("organizations/<slug:org>/usage/export/", views.UsageExport.as_view()),
    path("providers/<slug:slug>/usage/", views.ProviderUsage.as_view()),
    path("providers/<slug:slug>/usage/export/", views.ProviderUsageExport.as_view()),
    path("providers/<slug:provider>/packages/<slug:name>/prices/", views.Prices.as_view()),
    path("providers/<slug:provider>/packages/<slug:name>/prices/<uuid:id>/", views.OnePrice.as_view()),
    path("providers/<slug:provider>/packages/<slug:name>/estimate/", estimate_views.PlanEstimates.as_view()),
    path("services/<uuid:id>/estimate/", estimate_views.ServiceEstimate.as_view()),
    path("stacks/<uuid:id>/estimate/", estimate_views.StackEstimate.as_view()),
    path("organizations/<slug:org>/statements/", statement_views.StatementProviders.as_view()),
    path("organizations/<slug:org>/statements/<slug:provider>/", statement_views.OwnStatement.as_view()),
    path("organizations/<slug:org>/statements/<slug:provider>/export/", statement_views.OwnStatementExport.as_view()),
    path("providers/<slug:slug>/customers/<slug:customer>/statement/", statement_views.CustomerStatement.as_view()),
    path(
        "providers/<slug:slug>/customers/<slug:customer>/statement/export/",
        statement_views.CustomerStatementExport.as_view(),
    ),
]
