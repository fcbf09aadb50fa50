"""URL routes of the builds API."""

from django.urls import path

from services.builds.api import views

urlpatterns = [
    path("organizations/<slug:org>/build-settings/", views.OrganizationBuildSettings.as_view()),
    path("organizations/<slug:org>/build-plan/", views.SourcePlan.as_view()),
    path("organizations/<slug:org>/uploads/", views.SourceUploads.as_view()),
    path("services/<uuid:id>/deployments/", views.ServiceDeployments.as_view()),
    path("services/<uuid:id>/deployments/<int:number>/log/", views.DeploymentLog.as_view()),
    path("services/<uuid:id>/deploy-on-push/", views.DeployOnPush.as_view()),
    path("services/<uuid:id>/deploy-on-push/secret/", views.PushSecret.as_view()),
    path("services/<uuid:id>/deploy-on-push/webhook/", views.PushWebhook.as_view()),
]
