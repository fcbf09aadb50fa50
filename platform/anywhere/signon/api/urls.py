"""URL routes of sign-on."""

from __future__ import annotations

from django.urls import path

from anywhere.signon.api import callback, security_views, settings_views, sign_up_views, views

urlpatterns = [
    path("auth/session/", views.Session.as_view()),
    path("auth/tokens/", views.SignInTokens.as_view()),
    path("auth/sign-in/", views.SignInSteps.as_view()),
    path("auth/passkey-challenge/", views.PasskeyChallenge.as_view()),
    path("auth/sso/", views.SignOnStart.as_view()),
    path("auth/sign-up/", sign_up_views.SignUp.as_view()),
    path("auth/sign-up/inspect/", sign_up_views.InspectSignUpLink.as_view()),
    path("auth/sign-up/complete/", sign_up_views.CompleteSignUp.as_view()),
    path("admin/sign-up/", sign_up_views.PortalSignUp.as_view()),
    path("admin/sign-up/invite/", sign_up_views.InviteToSignUp.as_view()),
    path("admin/sign-up/withdraw/", sign_up_views.WithdrawSignUpInvitation.as_view()),
    path("account/security/", security_views.AccountSecurity.as_view()),
    path("account/security/setup/", security_views.FactorSetup.as_view()),
    path("account/security/factors/", security_views.SecondFactors.as_view()),
    path("account/security/factors/<int:number>/", security_views.SecondFactor.as_view()),
    path("organizations/<slug:org>/authentication/", settings_views.OrganizationSignOn.as_view()),
    path("admin/authentication/", settings_views.PortalSignOn.as_view()),
    path("admin/authentication/recover/", settings_views.SignInRecovery.as_view()),
]
root_urlpatterns = [path("sso/callback", callback.finish), path("sso/<slug:org>/callback", callback.finish)]
