"""URL routes of the API for Home."""

from django.urls import path

from services.home.api import views

urlpatterns = [
    path("organizations/<slug:org>/overview/", views.Overview.as_view()),
    path("organizations/<slug:org>/attention/", views.AttentionList.as_view()),
    path("organizations/<slug:org>/attention/dismissals/", views.AttentionDismissals.as_view()),
]
