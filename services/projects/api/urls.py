"""URL routes of the API for projects."""

from django.urls import path

from services.projects.api import views

urlpatterns = [
    path("organizations/<slug:org>/projects/", views.Projects.as_view()),
    path("organizations/<slug:org>/projects/suggestions/", views.SuggestedProjects.as_view()),
    path("projects/<uuid:id>/", views.ProjectDetail.as_view()),
    path("projects/<uuid:id>/environments/", views.ProjectEnvironments.as_view()),
    path("environments/<uuid:id>/", views.EnvironmentDetail.as_view()),
]
