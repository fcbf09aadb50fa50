"""URL routes of the accounts API."""

from __future__ import annotations

from django.urls import path

from anywhere.accounts.api import administration_views as admin
from anywhere.accounts.api import audit_views, link_views, team_views, views
from anywhere.accounts.api import organization_views as organizations

urlpatterns = [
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
    path("organizations/<slug:org>/audit/", audit_views.Audit.as_view()),
    path("organizations/<slug:org>/members/<uuid:id>/link/", organizations.InvitationLink.as_view()),
    path("organizations/<slug:org>/teams/", team_views.OrganizationTeams.as_view()),
    path("organizations/<slug:org>/teams/<uuid:id>/", team_views.OneTeam.as_view()),
    path("organizations/<slug:org>/audit/export/", audit_views.AuditExport.as_view()),
    path("auth/invitation/inspect/", link_views.InspectInvitationLink.as_view()),
    path("auth/invitation/accept/", link_views.AcceptInvitationLink.as_view()),
    path("auth/password-reset/", link_views.RequestPasswordReset.as_view()),
    path("auth/password-reset/confirm/", link_views.ConfirmPasswordReset.as_view()),
    path("admin/people/", admin.PortalPeople.as_view()),
    path("admin/people/<uuid:id>/", admin.PortalPerson.as_view()),
    path("admin/people/<uuid:id>/reset-link/", admin.PasswordResetLink.as_view()),
    path("admin/people/<uuid:id>/lift-limits/", admin.LiftPersonLimits.as_view()),
    path("admin/organizations/", admin.PortalOrganizations.as_view()),
    path("admin/organizations/<slug:org>/", admin.PortalOrganization.as_view()),
    path("admin/organizations/<slug:org>/owner/", admin.AppointOwner.as_view()),
    path("admin/mail/", admin.PortalMail.as_view()),
    path("admin/mail/test/", admin.PortalMailTest.as_view()),
    path("admin/audit/", audit_views.PortalAudit.as_view()),
    path("admin/audit/export/", audit_views.PortalAuditExport.as_view()),
]
