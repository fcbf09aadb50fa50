"""URL routes of the policies API."""

from django.urls import path

from services.policies.api import views

urlpatterns = [
    path("services/<uuid:id>/policies/", views.ServicePolicies.as_view()),
    path("services/<uuid:id>/policies/preview/", views.PreviewPolicy.as_view()),
    path("policies/<uuid:id>/", views.OnePolicy.as_view()),
    path("policies/<uuid:id>/continue/", views.ContinuePolicy.as_view()),
    path("organizations/<slug:org>/automation/", views.OrganizationAutomation.as_view()),
    path("clusters/<uuid:id>/automation/", views.ClusterAutomation.as_view()),
]
