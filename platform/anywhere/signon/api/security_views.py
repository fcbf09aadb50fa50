"""API views for a person's second factors. Changing them needs a browser that has just signed in."""

from __future__ import annotations

from django.db.models import Exists, OuterRef, Q
from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import found
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.signon import factors, selectors, sign_in
from anywhere.signon.api import serializers
from anywhere.signon.models import IdentityProvider


class AccountSecurity(ApiView):
    """The ways in which the current user signs in."""

    @extend_schema(operation_id="account_security", responses=serializers.AccountSecurityOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the person's second factors, and the identity providers of the portal and their organizations."""
        user = request.user
        own = Q(organization=None) | Q(organization__in=user.memberships.values("organization"))
        is_linked = Exists(selectors.live_identities().filter(user=user, provider=OuterRef("pk")))
        providers = IdentityProvider.objects.filter(own, is_active=True).annotate(is_linked=is_linked)
        body = {
            "has_password": user.has_usable_password(),
            "factors": selectors.factors_of(user),
            "recovery_codes_left": factors.codes_left(user),
            "providers": providers.select_related("organization").order_by("created_at"),
        }
        return self.show(serializers.AccountSecurityOut, body)


class FactorSetup(ApiView):
    """The first step of adding a second factor."""

    keep_answers = "no"

    @extend_schema(
        operation_id="account_set_up_factor", request=serializers.FactorSetupIn, responses=serializers.FactorSetupOut
    )
    def post(self, request: ApiRequest) -> Response:
        """Return a key for an authenticator app, or the options for `navigator.credentials.create`."""
        is_app = self.read(serializers.FactorSetupIn)["kind"] == "totp"
        sign_in.check_recent(request._request, request.user)
        setup = factors.begin_totp(request._request, request.user) if is_app else factors.begin_passkey(request.user)
        return self.show(serializers.FactorSetupOut, setup)


class SecondFactors(ApiView):
    """The current user's second factors."""

    keep_answers = "no"

    @extend_schema(
        operation_id="account_add_factor", request=serializers.NewFactorIn, responses={201: serializers.NewFactorOut}
    )
    def post(self, request: ApiRequest) -> Response:
        """Add a factor or replace the recovery codes. The first factor ends the person's other sessions."""
        body = self.read(serializers.NewFactorIn)
        sign_in.check_recent(request._request, request.user)
        codes = factors.add(request._request, request.user, **body)
        return self.show(serializers.NewFactorOut, {"recovery_codes": codes}, status=201)


class SecondFactor(ApiView):
    """One second factor of the current user."""

    has_etag = False

    @extend_schema(operation_id="account_remove_factor", responses={204: None})
    def delete(self, request: ApiRequest, number: int) -> Response:
        """Remove the factor."""
        factor = found(selectors.factors_of(request.user).filter(pk=number))
        sign_in.check_recent(request._request, request.user)
        factors.remove(request._request, request.user, factor)
        return Response(status=204)
