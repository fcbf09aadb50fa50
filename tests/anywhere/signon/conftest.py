"""Browsers, and an OpenID Connect provider that can misbehave. tests/browser/test_sign_on.py has a real one."""

from __future__ import annotations

import base64
import hashlib
import json
import secrets
import time
from http.server import BaseHTTPRequestHandler
from urllib.parse import parse_qsl, urlsplit

import jwt
import pytest
from rest_framework.test import APIClient

from tests.support import factories
from tests.support.authenticator_app import code_of
from tests.support.http_server import listening


class Directory:
    """A provider by OpenID Connect Core 3.1 and 12, with PKCE (RFC 7636) and refresh tokens that work once."""

    def __init__(self):
        self.address, self.people, self.grants = "", {}, {}
        self.discovery, self.id_token, self.tokens = {}, {}, {}  # what replaces parts of these documents
        self.failing = {}  # (status, body) by path

    def respond(self, path, form, bearer):
        if path in self.failing:
            return self.failing[path]
        if path == "/userinfo":
            return 200, {"sub": bearer}
        if path != "/token":
            endpoints = {
                f"{name}_endpoint": f"{self.address}/{name}" for name in ("authorization", "token", "userinfo")
            }
            return 200, {"issuer": self.address, "jwks_uri": f"{self.address}/keys"} | endpoints | self.discovery
        if form.get("client_secret") != "client-secret":
            return 401, {"error": "invalid_client"}
        subject, asked = self.grants.pop(form.get("code") or form["refresh_token"], (None, {}))
        digest = base64.urlsafe_b64encode(hashlib.sha256(form.get("code_verifier", "").encode()).digest())
        if subject not in self.people or (asked and asked["code_challenge"] != digest.decode().rstrip("=")):
            return 400, {"error": "invalid_grant"}
        claims = {"iss": self.address, "aud": "portal", "sub": subject, "exp": time.time() + 300}
        claims |= {"nonce": asked.get("nonce")} | self.people[subject] | self.id_token
        tokens = {"id_token": jwt.encode(claims, "k" * 32), "refresh_token": self.grant(subject, {})}
        return 200, {"access_token": subject} | tokens | self.tokens

    def grant(self, subject, asked):
        self.grants[code := secrets.token_hex()] = subject, asked
        return code

    def add(self, name, *groups):
        self.people[name] = {"email": f"{name}@example.com", "email_verified": True, "groups": groups}


class Google(Directory):
    """Google, by developers.google.com/identity/openid-connect: it has no groups and no offline_access.

    A refresh token comes only with offline access, at the first consent or a prompt for one, and is not rotated.
    """

    def __init__(self):
        super().__init__()
        self.discovery, self.consented = {"scopes_supported": ["openid", "email", "profile"]}, set()

    def grant(self, subject, asked):
        assert set(asked.get("prompt", "").split()) <= {"none", "consent", "select_account"}
        assert "offline_access" not in asked.get("scope", "")
        return super().grant(subject, asked)

    def respond(self, path, form, bearer):
        subject, asked = self.grants.get(form.get("code") or form.get("refresh_token"), (None, {}))
        status, body = super().respond(path, form, bearer)
        if path != "/token" or status != 200:
            return status, body
        if "refresh_token" in form:
            self.grants[form["refresh_token"]] = subject, {}
        is_consent = "consent" in asked.get("prompt", "") or subject not in self.consented
        self.consented.add(subject)
        if not (asked.get("access_type") == "offline" and is_consent):
            del body["refresh_token"]
        return status, body

    def add(self, name, domain=""):
        self.people[name] = {"email": f"{name}@example.com", "email_verified": True} | (
            {"hd": domain} if domain else {}
        )


@pytest.fixture
def directory(request, settings):
    settings.ALLOW_LOOPBACK_CLUSTERS, settings.SSO_CHECK_SECONDS = True, 0
    provider = getattr(request.module, "DIRECTORY", Directory)()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            form = dict(parse_qsl(self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()))
            status, body = provider.respond(self.path, form, self.headers.get("Authorization", "")[7:])
            self.send_response(status)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

        do_POST = do_GET  # noqa: N815

    with listening(Handler) as provider.address:
        yield provider


class Visitor(APIClient):
    """A browser's cookies, with the steps of signing in."""

    def send(self, path, **body):
        return self.post(f"/api/v1/{path}", body)

    def read(self, path):
        return self.get(f"/api/v1/{path}").json()

    def with_password(self, person):
        return self.send("auth/session/", email=person.email, password=factories.PASSWORD)

    def callback(self, directory, name, organization="acme", purpose="sign_in", **more):
        url = self.send("auth/sso/", organization=organization, purpose=purpose, **more).json()["url"]
        asked = dict(parse_qsl(urlsplit(url).query))
        return f"{asked['redirect_uri']}?state={asked['state']}&code={directory.grant(name, asked)}"

    def through(self, *arguments, **more):
        """Go through the provider; return why that failed, or ""."""
        has_failed = "failed=" in self.get(self.callback(*arguments, **more)).url
        return self.read("auth/sign-in/")["failure"]["detail"] if has_failed else ""

    @property
    def email(self):
        return self.read("account/").get("email")

    def new_token(self):
        program = Visitor()
        program.credentials(HTTP_AUTHORIZATION=f"Bearer {self.send('account/tokens/').json()['token']}")
        return program

    def add_app(self):
        """Add an authenticator app; return its key and the recovery codes."""
        secret = self.send("account/security/setup/", kind="totp").json()["secret"]
        added = self.send("account/security/factors/", kind="totp", code=code_of(secret))
        return secret, added.json()["recovery_codes"]


@pytest.fixture
def visitor(db):
    """Return a function that opens a browser, and enters a person's password if one is given."""

    def opened(person=None):
        browser = Visitor()
        if person:
            browser.with_password(person)
        return browser

    return opened
