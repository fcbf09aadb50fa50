"""API views for signing in and out."""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.contrib.auth import logout
from django.middleware.csrf import get_token
from django.utils.decorators import method_decorator
from django.views.decorators.csrf import csrf_protect
from drf_spectacular.utils import extend_schema
from rest_framework.exceptions import AuthenticationFailed
from rest_framework.permissions import AllowAny
from rest_framework.response import Response

from anywhere.accounts.actions import create_token
from anywhere.accounts.api.serializers import NewTokenOut, SessionOut, SignInIn, SignInTokenIn
from anywhere.accounts.models import User
from anywhere.lib.api.serializers import EmptyIn
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.signon import access, factors, selectors, sign_in, stash
from anywhere.signon.api import serializers
from anywhere.signon.oidc import RelyingParty

NO_STORE = {"Cache-Control": "no-store"}


@method_decorator(csrf_protect, name="dispatch")
class SignInView(ApiView):
    """An endpoint for browsers that may not be signed in yet."""

    permission_classes = [AllowAny]
    keep_answers = "no"
    has_etag = False

    def perform_authentication(self, request: Any) -> None:
        """Accept every request; treat one with an invalid token as anonymous."""
        try:
            super().perform_authentication(request)
        except AuthenticationFailed:
            request.user = None


def _session(request: ApiRequest, user: User | None) -> Response:
    features = {
        "loopback_clusters": settings.ALLOW_LOOPBACK_CLUSTERS,
        "insecure_tls": settings.ALLOW_INSECURE_TLS,
        "practice": settings.PRACTICE_ENABLED,
    }
    body = {"user": user, "csrf_token": get_token(request._request), "features": features}
    return Response(SessionOut(body).data, headers=NO_STORE)


class Session(SignInView):
    """The browser's session."""

    @extend_schema(operation_id="session_show", responses=SessionOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the signed-in user, if any."""
        return _session(request, request.user)

    @extend_schema(operation_id="session_sign_in", request=SignInIn, responses=SessionOut)
    def post(self, request: ApiRequest) -> Response:
        """Sign in by e-mail and password; after `auth.second_factor_needed`, go on at `auth/sign-in/`."""
        return _session(request, sign_in.with_password(request._request, **self.read(SignInIn)))

    @extend_schema(operation_id="session_sign_out", responses={204: None})
    def delete(self, request: ApiRequest) -> Response:
        """Sign out, or abandon a sign-in."""
        logout(request._request)
        return Response(status=204)


class SignInSteps(SignInView):
    """The sign-in that this browser is in the middle of."""

    @extend_schema(operation_id="session_steps", responses=serializers.SignInStepsOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the portal's provider, and what the sign-in waits for."""
        provider, user = selectors.provider_of(None), sign_in.pending_user(request._request)
        body = {
            "provider": provider and provider.name,
            "requires_sso": bool(provider and provider.is_required),
            "factors": sorted({factors.KINDS[factor.type] for factor in selectors.factors_of(user)}) if user else [],
            "linking": sign_in.pending_identity(request._request),
            "failure": stash.get(request._request, "failure"),
        }
        return Response(serializers.SignInStepsOut(body).data, headers=NO_STORE)

    @extend_schema(operation_id="session_send_factor", request=serializers.FactorProofIn, responses=SessionOut)
    def post(self, request: ApiRequest) -> Response:
        """Finish the sign-in with a code or a passkey, or sign in with a passkey alone."""
        return _session(request, sign_in.with_factor(request._request, **self.read(serializers.FactorProofIn)))


class PasskeyChallenge(SignInView):
    """Challenges for signing in with a passkey."""

    @extend_schema(operation_id="session_challenge", request=EmptyIn, responses=serializers.FactorSetupOut)
    def post(self, request: ApiRequest) -> Response:
        """Return the options for `navigator.credentials.get`."""
        self.read(EmptyIn)
        stash.shorten_anonymous(request._request)
        return self.show(serializers.FactorSetupOut, factors.challenge(sign_in.pending_user(request._request)))


class SignOnStart(SignInView):
    """The way to an identity provider."""

    @extend_schema(
        operation_id="session_start_sso", request=serializers.SignOnStartIn, responses=serializers.SignOnStartOut
    )
    def post(self, request: ApiRequest) -> Response:
        """Return the URL of the provider's sign-in page, which this browser has to open within ten minutes."""
        body = self.read(serializers.SignOnStartIn)
        provider = access.get_provider(body["organization"].lower())
        if body["purpose"] != "sign_in":
            access.get_person(request._request, provider, body["purpose"])
        stash.shorten_anonymous(request._request)
        url = RelyingParty(request._request, provider).start(body["purpose"], body["next"])
        return self.show(serializers.SignOnStartOut, {"url": url})


class SignInTokens(ApiView):
    """Issues tokens to programs in exchange for an e-mail address, a password and the code of a second factor."""

    permission_classes = [AllowAny]
    authentication_classes = []
    keep_answers = "no"

    @extend_schema(operation_id="tokens_sign_in", request=SignInTokenIn, responses={201: NewTokenOut}, auth=[])
    def post(self, request: ApiRequest) -> Response:
        """Create and return a token."""
        body = self.read(SignInTokenIn)
        user = sign_in.for_token(request._request, body["email"], body["password"], body.get("code", ""))
        row, token = create_token(user, body["name"], body["expires_in_days"])
        return self.show(NewTokenOut, row, status=201, token=token)
