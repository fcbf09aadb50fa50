"""API views for the sign-in settings of organizations and of the portal."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts import access
from anywhere.accounts.models import SECOND_FACTOR, Organization, User
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.signon import actions, oidc, selectors
from anywhere.signon.api.settings_serializers import (
    OrganizationSignOnIn,
    PortalSignOnIn,
    SignInRecoveryIn,
    SignOnSettingsOut,
)


def _settings(request: ApiRequest, organization: Organization | None) -> Response:
    provider = selectors.provider_of(organization.slug if organization else None)
    people = User.objects.filter(is_active=True, is_service_account=False)
    if organization:
        people = people.filter(memberships__organization=organization)
    required = organization.required_proofs if organization else []
    linked = selectors.live_identities().filter(provider=provider).values("user")
    test = None
    if provider and provider.last_test:
        roles = selectors.roles_for(provider, provider.last_test["groups"])
        test = provider.last_test | {"roles": [{"organization": key, "role": role} for key, role in roles.items()]}
    body = {
        "redirect_uri": oidc.redirect_uri(request._request, organization),
        "provider": provider,
        "mappings": provider.mappings.select_related("organization") if provider else [],
        "requires_sso": bool(provider and (provider.is_required or provider.proof in required)),
        "requires_second_factor": SECOND_FACTOR in required,
        "break_glass": provider and provider.break_glass,
        "has_signed_on": bool(provider and provider.proof in (request.user.proofs or ())),
        "people_not_linked": people.exclude(pk__in=linked).count(),
        "people_without_factor": people.filter(authenticator=None).count(),
        "last_test": test,
    }
    return Response(SignOnSettingsOut(body).data)


class OrganizationSignOn(ApiView):
    """How the people of an organization sign in; for its owners."""

    @extend_schema(operation_id="authentication_show", responses=SignOnSettingsOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return the provider, the mappings, the requirements and the last test."""
        return _settings(request, access.get_organization(request.user, org, to="own"))

    @extend_schema(operation_id="authentication_change", request=OrganizationSignOnIn, responses=SignOnSettingsOut)
    def patch(self, request: ApiRequest, org: str) -> Response:
        """Change the settings; omitted fields keep their values."""
        organization = access.get_organization(request.user, org, to="own")
        actions.change(request._request, organization, request.user, self.read(OrganizationSignOnIn))
        organization.refresh_from_db()
        return _settings(request, organization)


class PortalSignOn(ApiView):
    """How people sign in to the portal; for administrators."""

    @extend_schema(operation_id="admin_authentication_show", responses=SignOnSettingsOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the provider, the mappings, the requirements and the last test."""
        access.check_administrator(request.user)
        return _settings(request, None)

    @extend_schema(operation_id="admin_authentication_change", request=PortalSignOnIn, responses=SignOnSettingsOut)
    def patch(self, request: ApiRequest) -> Response:
        """Change the settings; omitted fields keep their values."""
        access.check_administrator(request.user)
        actions.change(request._request, None, request.user, self.read(PortalSignOnIn))
        return _settings(request, None)


class SignInRecovery(ApiView):
    """An administrator's help for those who are locked out."""

    @extend_schema(operation_id="admin_authentication_recover", request=SignInRecoveryIn, responses={204: None})
    def post(self, request: ApiRequest) -> Response:
        """Remove another person's second factors, or stop requiring single sign-on in an organization."""
        access.check_administrator(request.user)
        actions.recover(request.user, **self.read(SignInRecoveryIn))
        return Response(status=204)
