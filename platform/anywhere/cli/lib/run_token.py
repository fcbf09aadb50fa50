"""Sign-in for CI jobs without a stored secret, using the OIDC token that the CI system issues to the run."""

from __future__ import annotations

import os
from urllib.parse import quote

import httpx2 as httpx

from anywhere.cli.lib import errors
from anywhere.cli.lib.client import TIMEOUT, Client
from anywhere.lib import tls_client

GITLAB_TOKEN = "ANYWHERE_ID_TOKEN"
GITHUB_URL, GITHUB_SECRET = "ACTIONS_ID_TOKEN_REQUEST_URL", "ACTIONS_ID_TOKEN_REQUEST_TOKEN"


def sign_in(client: Client, provider: str) -> None:
    """Sign in to publish for a provider with the CI run's OIDC token, if there is one and the client has no token."""
    if client.config.token:
        return
    if token := of_this_run(client):
        answer = client.post(f"providers/{provider}/token/", {"token": token})
        client.http.headers["Authorization"] = f"Bearer {answer['token']}"


def of_this_run(client: Client) -> str:
    """Return the CI run's OIDC token for the client's server, or ""."""
    return os.environ.get(GITLAB_TOKEN, "") or _of_github(client.config.server.rstrip("/"))


def _of_github(audience: str) -> str:
    """Return the OIDC token of a GitHub Actions run; "" outside a run, or without `id-token: write`."""
    address, secret = os.environ.get(GITHUB_URL), os.environ.get(GITHUB_SECRET)
    if not address or not secret:
        return ""
    try:
        headers = {"Authorization": f"Bearer {secret}"}
        url, tls = f"{address}&audience={quote(audience, safe='')}", tls_client.context(httpx.create_ssl_context())
        answer = httpx.get(url, headers=headers, timeout=TIMEOUT, verify=tls)
        return str(answer.raise_for_status().json()["value"])
    except (httpx.HTTPError, ValueError, KeyError) as error:
        raise errors.no_run_token(type(error).__name__) from None
