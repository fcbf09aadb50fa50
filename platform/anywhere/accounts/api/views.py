"""API views for accounts: tokens, name and password."""

from __future__ import annotations

from uuid import UUID

from django.contrib.auth import update_session_auth_hash
from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts import access, actions
from anywhere.accounts.api import serializers as shapes
from anywhere.accounts.errors import WrongPassword
from anywhere.accounts.models import ApiToken
from anywhere.accounts.throttles import Attempts
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView


class Tokens(ApiView):
    """The current user's tokens."""

    keep_answers = "sealed"
    is_paged = True

    @extend_schema(operation_id="tokens_list", responses=page_of(shapes.TokenOut))
    def get(self, request: ApiRequest) -> Response:
        """Return a page of tokens, newest first."""
        return self.page(ApiToken.objects.filter(user=request.user), shapes.TokenOut)

    @extend_schema(operation_id="tokens_create", request=shapes.TokenIn, responses={201: shapes.NewTokenOut})
    def post(self, request: ApiRequest) -> Response:
        """Create and return a token."""
        row, token = actions.create_token(request.user, **self.read(shapes.TokenIn))
        return self.show(shapes.NewTokenOut, row, status=201, token=token)


class Token(ApiView):
    """One token of the current user."""

    def _token(self, request: ApiRequest, id: UUID) -> ApiToken:
        return access.found(ApiToken.objects.filter(user=request.user, pk=id))

    @extend_schema(operation_id="tokens_show", responses=shapes.TokenOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the token's name and timestamps."""
        return self.show(shapes.TokenOut, self._token(request, id))

    @extend_schema(operation_id="tokens_delete", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Delete the token."""
        actions.delete_token(request.user, self._token(request, id))
        return Response(status=204)


class Account(ApiView):
    """The current user's account."""

    @extend_schema(operation_id="account_show", responses=shapes.MeOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the person and their organizations."""
        return self.show(shapes.MeOut, request.user)

    @extend_schema(operation_id="account_change", request=shapes.AccountIn, responses=shapes.MeOut)
    def patch(self, request: ApiRequest) -> Response:
        """Change the person's name or time zone; omitted fields keep their values."""
        return self.show(shapes.MeOut, actions.change_account(request.user, **self.read(shapes.AccountIn)))


class Password(ApiView):
    """The current user's password."""

    keep_answers = "no"

    def takes_if_match(self, method: str | None) -> bool:
        """Return True for POST: it is a change, although its response is not stored for idempotent replay."""
        return method == "POST"

    @extend_schema(operation_id="account_change_password", request=shapes.PasswordIn, responses={204: None})
    def post(self, request: ApiRequest) -> Response:
        """Change the password; this revokes all tokens and ends other sessions."""
        body = self.read(shapes.PasswordIn)
        attempts = Attempts(request, request.user.email)
        attempts.check()
        try:
            actions.change_password(request.user, body["current_password"], body["new_password"])
        except WrongPassword:
            attempts.failed()
            raise
        update_session_auth_hash(request._request, request.user)
        return Response(status=204)
