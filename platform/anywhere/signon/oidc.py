"""OpenID Connect with one provider, by allauth: the authorization code flow with PKCE, and refreshing."""

from __future__ import annotations

import json
import re
import secrets
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import Any

from allauth.socialaccount.models import SocialApp
from allauth.socialaccount.providers.oauth2.client import OAuth2Error
from allauth.socialaccount.providers.openid_connect.provider import OpenIDConnectProvider
from allauth.socialaccount.providers.openid_connect.views import OpenIDConnectOAuth2Adapter
from django.core.exceptions import ImproperlyConfigured, PermissionDenied
from django.http import HttpRequest
from requests import RequestException

from anywhere.accounts.models import Organization
from anywhere.signon.adapters import IS_PORTAL_PROVIDER, SignOnAdapter, url_problem
from anywhere.signon.errors import SignOnFailed
from anywhere.signon.models import IdentityProvider
from anywhere.signon.rules import ProviderAnswer, authorization_parameters, groups_of

MAX_REFRESH_SECONDS = 10 * 365 * 86400
NOT_STORABLE = re.compile("\\\\u0000|[\ud800-\udfff]")  # in JSON text, by PostgreSQL


def redirect_uri(request: HttpRequest, organization: Organization | None) -> str:
    """Return where a provider sends people back. Each has its own address, so none can answer for another."""
    return request.build_absolute_uri(f"/sso/{organization.slug}/callback" if organization else "/sso/callback")


class ProviderEndpoints(OpenIDConnectOAuth2Adapter):
    """allauth's client of a provider's endpoints, with a checked discovery document."""

    def __init__(self, party: RelyingParty) -> None:
        super().__init__(party.request, party.app.provider_id)
        self.party = party

    def get_provider(self) -> RelyingParty:
        """Return the provider."""
        return self.party

    def get_callback_url(self, request: HttpRequest, app: SocialApp) -> str:
        """Return the redirect URI."""
        return redirect_uri(request, self.party.row.organization)

    @cached_property
    def openid_config(self) -> dict[str, Any]:
        """Return the discovery document."""
        document = super().openid_config
        if document["issuer"].rstrip("/") != self.party.row.issuer:
            raise SignOnFailed("The provider's discovery document names another issuer. Enter that issuer URL.")
        if problem := url_problem(document["authorization_endpoint"]):
            raise SignOnFailed(f"The provider's sign-in page is not allowed. {problem}")
        return document


class RelyingParty(OpenIDConnectProvider):
    """The portal as a client of one provider. Its methods raise SignOnFailed."""

    def __init__(self, request: HttpRequest | None, row: IdentityProvider) -> None:
        app = SocialApp(provider=self.id, provider_id=str(row.pk), name=row.name, client_id=row.client_id)
        app.secret = row.client_secret or ""
        app.settings = {"server_url": row.issuer, "oauth_pkce_enabled": True}
        super().__init__(request, app)
        self.row, self.endpoints = row, ProviderEndpoints(self)

    def get_oauth2_adapter(self, request: HttpRequest) -> ProviderEndpoints:
        """Return the client of the endpoints."""
        return self.endpoints

    def start(self, purpose: str, next_path: str) -> str:
        """Keep the state of a new attempt in the session, and return the URL of the provider's sign-in page."""
        nonce = secrets.token_urlsafe()
        parameters = {"nonce": nonce} | authorization_parameters(self.row.issuer, is_test=purpose == "test")
        with _calling(self.row):
            offline = {"offline_access"} & set(self.endpoints.openid_config.get("scopes_supported") or ())
            scopes = ["openid", *(self.row.scopes.split() or ["profile", "email", *offline])]
            return self.redirect(self.request, purpose, next_path, nonce, scope=scopes, auth_params=parameters).url

    def take_state(self) -> dict[str, Any]:
        """Return the state of the attempt that a callback belongs to, once."""
        try:
            return self.unstash_redirect_state(self.request, self.request.GET.get("state", ""))
        except PermissionDenied:
            raise SignOnFailed("This sign-in has expired, or began in another browser. Start again.") from None

    def finish(self, state: dict[str, Any]) -> ProviderAnswer:
        """Exchange the callback's code for the person's claims."""
        if "code" not in self.request.GET:
            error = re.sub(r"[^a-z_]", "", self.request.GET.get("error", ""))[:40]
            raise SignOnFailed(f"The provider ended the sign-in ({error or 'no reason given'}).")
        with _calling(self.row):
            client = self.endpoints.get_client(self.request, self.app)
            tokens = self.endpoints.get_access_token_data(self.request, self.app, client, state["pkce_code_verifier"])
            answer = self._answer(tokens)
            if not tokens.get("id_token") or answer.claims.pop("nonce", None) != state["data"]:
                raise SignOnFailed("The provider sent no ID token for this sign-in.")
        return answer

    def refresh(self, refresh_token: str, keep: Callable[[str], None]) -> ProviderAnswer:
        """Return the person's current claims. `keep` gets a rotated token first, as the old one is spent by then."""
        form = {"grant_type": "refresh_token", "refresh_token": refresh_token}
        with _calling(self.row), SignOnAdapter().get_requests_session() as session:
            basic = (self.app.client_id, self.app.secret) if self.endpoints.basic_auth else None
            client = {} if basic else {"client_id": self.app.client_id, "client_secret": self.app.secret or None}
            tokens = session.post(self.endpoints.access_token_url, data=form | client, auth=basic).json()
            if tokens.get("refresh_token"):
                keep(tokens["refresh_token"])
            self.endpoints.did_fetch_access_token = True
            return self._answer({"refresh_token": refresh_token} | tokens)

    def _answer(self, tokens: dict[str, Any]) -> ProviderAnswer:
        self.app.settings["fetch_userinfo"] = "userinfo_endpoint" in self.endpoints.openid_config
        token = self.endpoints.parse_token(tokens)
        documents = self.endpoints.complete_login(self.request, self.app, token, response=tokens).account.extra_data
        if len({claims["sub"] for claims in documents.values()}) != 1:
            raise SignOnFailed("The provider's ID token and userinfo are about different people.")
        if NOT_STORABLE.search(json.dumps(documents, ensure_ascii=False, allow_nan=False)):
            raise SignOnFailed("The provider's claims contain characters that are not text.")
        id_token, userinfo = documents.get("id_token", {}), documents.get("userinfo", {})
        groups = groups_of(id_token, userinfo, self.row.groups_claim)
        seconds = max(0, min(int(tokens.get("refresh_expires_in") or 0), MAX_REFRESH_SECONDS))
        return ProviderAnswer(userinfo | id_token, groups, token.token_secret or "", seconds)


@contextmanager
def _calling(provider: IdentityProvider) -> Iterator[None]:
    """Raise SignOnFailed without the original error, which may quote tokens. allauth does not check JSON's shape."""
    previous = IS_PORTAL_PROVIDER.set(provider.organization_id is None)
    try:
        yield
    except OAuth2Error:
        raise SignOnFailed("The provider's token is missing, expired, or for another issuer or client.") from None
    except (
        RequestException, LookupError, TypeError, ValueError, AttributeError, OverflowError, RecursionError,
        ImproperlyConfigured,
    ):  # fmt: skip
        raise SignOnFailed("The provider's response is not OpenID Connect. Check the issuer URL.") from None
    finally:
        IS_PORTAL_PROVIDER.reset(previous)
