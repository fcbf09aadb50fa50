"""URL routes of the API for approvals."""

from django.urls import path

from services.approvals.api import views

urlpatterns = [
    path("clusters/<uuid:id>/approval-rule/", views.ClusterApprovalRule.as_view()),
    path("organizations/<slug:org>/approvals/", views.HeldRequests.as_view()),
    path("organizations/<slug:org>/approvals/<uuid:id>/", views.HeldRequestDetail.as_view()),
    path("organizations/<slug:org>/approvals/<uuid:id>/approve/", views.ApproveHeldRequest.as_view()),
    path("organizations/<slug:org>/approvals/<uuid:id>/reject/", views.RejectHeldRequest.as_view()),
]
