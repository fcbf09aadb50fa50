"""API views by which CI jobs and the command line get tokens."""

from __future__ import annotations

from django.conf import settings
from drf_spectacular.utils import extend_schema
from rest_framework.permissions import AllowAny
from rest_framework.response import Response
from rest_framework.throttling import BaseThrottle

from anywhere.accounts.api.serializers import NewTokenOut
from anywhere.accounts.errors import too_many_attempts
from anywhere.accounts.throttles import CodeAttempts
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.machines import actions, devices, errors
from anywhere.machines.api.serializers import (
    DeviceCodeIn,
    DeviceLoginIn,
    DeviceLoginOut,
    DeviceReviewIn,
    DeviceReviewOut,
    JobSignInIn,
    NewScopedTokenOut,
)


class ProgramSignInView(ApiView):
    """An endpoint for programs that have no token yet."""

    permission_classes = [AllowAny]
    authentication_classes = []
    keep_answers = "no"


class JobSignIn(ProgramSignInView):
    """Token exchange for a CI run."""

    @extend_schema(operation_id="tokens_sign_in_job", request=JobSignInIn, responses={201: NewScopedTokenOut}, auth=[])
    def post(self, request: ApiRequest) -> Response:
        """Exchange a trusted CI job's OIDC token for a token of a service account that lasts 15 minutes."""
        row, token = actions.exchange(**self.read(JobSignInIn))
        return self.show(NewScopedTokenOut, row, status=201, token=token)


class DeviceLogins(ProgramSignInView):
    """Sign-ins that a person approves in a browser."""

    @extend_schema(operation_id="devices_begin", request=DeviceLoginIn, responses={201: DeviceLoginOut}, auth=[])
    def post(self, request: ApiRequest) -> Response:
        """Start a sign-in."""
        login, secret = devices.begin(self.read(DeviceLoginIn)["name"], (BaseThrottle().get_ident(request) or "")[:60])
        body = {
            "device_code": secret,
            "user_code": login.code,
            "verification_uri": f"{settings.PUBLIC_URL}/device",
            "expires_in": devices.LIFETIME_SECONDS,
            "interval": devices.POLL_SECONDS,
        }
        return self.show(DeviceLoginOut, body, status=201)


class DeviceToken(ProgramSignInView):
    """The token of a sign-in."""

    @extend_schema(operation_id="devices_token", request=DeviceCodeIn, responses={201: NewTokenOut, 204: None}, auth=[])
    def post(self, request: ApiRequest) -> Response:
        """Return the token once the sign-in is approved; 204 while it waits, 404 when it was denied or has expired."""
        if collected := devices.collect(self.read(DeviceCodeIn)["device_code"]):
            row, token = collected
            return self.show(NewTokenOut, row, status=201, token=token)
        return Response(status=204)


class DeviceReview(ApiView):
    """A person's answer to a sign-in."""

    keep_answers = "no"

    @extend_schema(operation_id="devices_review", request=DeviceReviewIn, responses=DeviceReviewOut)
    def post(self, request: ApiRequest) -> Response:
        """Look up, approve or deny a sign-in. Approving gives the program a token with your permissions."""
        body, attempts = self.read(DeviceReviewIn), CodeAttempts(request, f"device:{request.user.pk}")
        if wait := attempts.wait():
            raise too_many_attempts(wait)
        try:
            return self.show(DeviceReviewOut, devices.review(request.user, body["code"], body.get("approve")))
        except errors.DeviceCodeInvalid:
            attempts.wrong()
            raise
