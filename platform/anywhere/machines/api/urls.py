"""URL routes of service accounts and of sign-ins by programs."""

from __future__ import annotations

from django.urls import path

from anywhere.machines.api import sign_in_views, views

urlpatterns = [
    path("auth/job/", sign_in_views.JobSignIn.as_view()),
    path("auth/device/", sign_in_views.DeviceLogins.as_view()),
    path("auth/device/token/", sign_in_views.DeviceToken.as_view()),
    path("auth/device/review/", sign_in_views.DeviceReview.as_view()),
    path("organizations/<slug:org>/service-accounts/", views.ServiceAccounts.as_view()),
    path("service-accounts/<uuid:id>/", views.OneServiceAccount.as_view()),
    path("service-accounts/<uuid:id>/tokens/", views.ScopedTokens.as_view()),
    path("service-accounts/<uuid:id>/tokens/<uuid:token>/", views.OneScopedToken.as_view()),
    path("service-accounts/<uuid:id>/jobs/", views.ServiceAccountJobs.as_view()),
    path("service-accounts/<uuid:id>/jobs/<uuid:job>/", views.OneServiceAccountJob.as_view()),
]
