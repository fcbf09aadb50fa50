"""URL routes of the accounts API."""

from __future__ import annotations

from django.urls import path

from anywhere.accounts.api import organization_views as organizations
from anywhere.accounts.api import views

urlpatterns = [
    path("auth/session/", views.Session.as_view()),
    path("auth/tokens/", views.SignInTokens.as_view()),
    path("account/", views.Account.as_view()),
    path("account/password/", views.Password.as_view()),
    path("account/tokens/", views.Tokens.as_view()),
    path("account/tokens/<uuid:id>/", views.Token.as_view()),
    path("organizations/", organizations.Organizations.as_view()),
    path("organizations/<slug:org>/", organizations.OneOrganization.as_view()),
    path("organizations/<slug:org>/members/", organizations.OrganizationMembers.as_view()),
    path("organizations/<slug:org>/members/<uuid:id>/", organizations.Member.as_view()),
    path("organizations/<slug:org>/invitations/", organizations.OrganizationInvitations.as_view()),
    path("invitations/", organizations.Invitations.as_view()),
    path("invitations/<uuid:id>/", organizations.OneInvitation.as_view()),
    path("invitations/<uuid:id>/accept/", organizations.AcceptInvitation.as_view()),
    path("invitations/<uuid:id>/decline/", organizations.DeclineInvitation.as_view()),
    path("organizations/<slug:org>/audit/", organizations.Audit.as_view()),
]
