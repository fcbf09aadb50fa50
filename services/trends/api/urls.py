"""URL routes of the trends."""

from django.urls import path

from services.trends.api import customer_views, views

urlpatterns = [
    path("status/trends/", views.PortalTrends.as_view()),
    path("providers/<slug:slug>/trends/", views.ProviderTrends.as_view()),
    path("providers/<slug:slug>/customers/", customer_views.Customers.as_view()),
]
