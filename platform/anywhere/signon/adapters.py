"""allauth's adapters: its requests follow the portal's outgoing policy, and its secrets are sealed."""

from __future__ import annotations

import io
import json
from contextlib import suppress
from contextvars import ContextVar
from typing import Any

import requests
from allauth.mfa.adapter import DefaultMFAAdapter
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter
from django.utils.encoding import force_bytes

from anywhere.lib import addresses, outgoing
from anywhere.lib.http_client import HttpClient, RequestError
from anywhere.signon.errors import GrantRefused, SignOnFailed
from anywhere.signon.models import FactorSecret

DEADLINE_SECONDS = 5.0
MAX_BYTES = 512 * 1024
# allauth creates its sessions without naming the provider. An administrator's provider may have a private address.
IS_PORTAL_PROVIDER: ContextVar[bool] = ContextVar("is_portal_provider", default=False)
# The errors that only a new sign-in resolves. Entra ID answers a refresh with the second, too.
NEEDS_SIGN_IN = ("invalid_grant", "interaction_required", "login_required", "consent_required")


def url_problem(url: str) -> str:
    """Return why a provider cannot have this URL, or "". TLS is what authenticates the provider's tokens."""
    try:
        target = outgoing.parse(url)
    except addresses.AddressRefused as refused:
        return outgoing.reason(refused)
    address = addresses.literal(target.host)
    is_loopback = address.is_loopback if address else addresses.is_loopback_name(target.host)
    return "" if target.is_tls or is_loopback else "The address must begin with https://."


class PolicyTransport(requests.adapters.BaseAdapter):
    """Sends with the portal's HTTP client."""

    def send(self, request: requests.PreparedRequest, *args: Any, **kwargs: Any) -> requests.Response:
        """Return a response with status 200; raise SignOnFailed for anything else."""
        url = str(request.url)
        if problem := url_problem(url):
            raise SignOnFailed(f"The provider names an endpoint that is not allowed. {problem}")
        headers = {name: str(value) for name, value in request.headers.items()}
        client = HttpClient(DEADLINE_SECONDS, is_for_operator=IS_PORTAL_PROVIDER.get())
        body = force_bytes(request.body or b"")
        try:
            with client.request(str(request.method), url, headers, body, limit=MAX_BYTES) as received:
                content = received.read_all()
        except RequestError as error:
            raise SignOnFailed(str(error)) from None
        if received.status != 200:
            raise _refusal(url, received.status, content)
        response = requests.Response()
        response.status_code, response.raw = received.status, io.BytesIO(content)
        response.headers["Content-Type"] = "application/json"
        return response

    def close(self) -> None:
        """Do nothing: no connection is kept."""


def _refusal(url: str, status: int, content: bytes) -> SignOnFailed:
    """Return the error for a response by RFC 6749, section 5.2, without any text of the server."""
    code = None
    with suppress(ValueError, AttributeError):
        code = json.loads(content).get("error")
    if code in NEEDS_SIGN_IN and status < 500:
        return GrantRefused("The provider does not accept this sign-in any more. Start again.")
    if code in ("invalid_client", "unauthorized_client"):
        return SignOnFailed("The provider does not accept the client ID or the client secret.")
    setting = "the issuer URL" if "/.well-known/" in url else "the scopes, and that the person may use offline_access"
    return SignOnFailed(f"{outgoing.host_of(url)} responded with status {status}. Check {setting}.")


class SignOnAdapter(DefaultSocialAccountAdapter):
    """The setting SOCIALACCOUNT_ADAPTER."""

    def get_requests_session(self) -> requests.Session:
        """Return a session that sends through `PolicyTransport` only."""
        session = requests.Session()
        session.trust_env = False
        session.headers.clear()
        session.headers["Accept"] = "application/json"
        for scheme in ("http://", "https://"):
            session.mount(scheme, PolicyTransport())
        return session


class FactorAdapter(DefaultMFAAdapter):
    """The setting MFA_ADAPTER."""

    def encrypt(self, text: str) -> str:
        """Seal a secret in a row of its own, and return the row's id."""
        secret = FactorSecret()
        secret.value = text
        secret.save()
        return str(secret.pk)

    def decrypt(self, encrypted_text: str) -> str:
        """Return the secret with this id."""
        return FactorSecret.objects.get(pk=encrypted_text).value
