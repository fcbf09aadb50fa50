"""URL routes of the support API."""

from django.urls import path

from services.support.api import views

urlpatterns = [
    path("services/<uuid:id>/support/", views.ServiceSupport.as_view()),
    path("support/<uuid:id>/", views.OneSupport.as_view()),
    path("support/<uuid:id>/messages/", views.SupportMessages.as_view()),
    path("providers/<slug:slug>/support/", views.ProviderSupport.as_view()),
    path("providers/<slug:slug>/support/<uuid:id>/", views.ProviderSupportStatus.as_view()),
    path("providers/<slug:slug>/support/<uuid:id>/logs/", views.ProviderSupportLogs.as_view()),
    path("providers/<slug:slug>/support/<uuid:id>/messages/", views.ProviderSupportMessages.as_view()),
]
