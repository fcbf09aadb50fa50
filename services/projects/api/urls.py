"""URL routes of the API for projects and environments."""

from django.urls import path

from services.projects.api import environment_views, views

urlpatterns = [
    path("organizations/<slug:org>/projects/", views.Projects.as_view()),
    path("organizations/<slug:org>/projects/suggestions/", views.SuggestedProjects.as_view()),
    path("projects/<uuid:id>/", views.ProjectDetail.as_view()),
    path("projects/<uuid:id>/environments/", views.ProjectEnvironments.as_view()),
    path("environments/<uuid:id>/", views.EnvironmentDetail.as_view()),
    path("environments/<uuid:id>/copy/", environment_views.CopyEnvironment.as_view()),
    path("environments/<uuid:id>/accept-credentials/", environment_views.AcceptCredentials.as_view()),
    path("environments/<uuid:id>/promote/", environment_views.PromoteEnvironment.as_view()),
    path("environments/<uuid:id>/remove/", environment_views.RemoveEnvironment.as_view()),
]
