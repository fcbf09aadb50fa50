"""URL routes of the API for verifications."""

from django.urls import path

from services.verification.api import views

urlpatterns = [
    path("catalog/downloads/", views.Downloads.as_view()),
    path("clusters/<uuid:id>/verify/", views.VerifyCluster.as_view()),
    path("organizations/<slug:org>/verifications/", views.Verifications.as_view()),
]
