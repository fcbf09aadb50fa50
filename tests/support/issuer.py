"""An issuer of OIDC tokens for CI runs, on loopback."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric import rsa
from jwt.algorithms import RSAAlgorithm

from tests.support.http_server import listening


class Issuer:
    """Signs tokens for CI runs; `asked` counts the requests for its keys."""

    def __init__(self, address: str) -> None:
        self.address, self.asked = address, 0
        self.delay_seconds, self.is_down = 0.0, False
        self.key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
        self.keys = [{**json.loads(RSAAlgorithm.to_jwk(self.key.public_key())), "kid": "one"}]

    def answer(self, path: str) -> Any:
        """Return the document at a path, or None."""
        time.sleep(self.delay_seconds)
        if self.is_down:
            return None
        if path == "/.well-known/openid-configuration":
            return {"issuer": self.address, "jwks_uri": f"{self.address}/keys"}
        if path != "/keys":
            return None
        self.asked += 1
        return {"keys": self.keys}

    def token(self, audience: str, key: Any = None, **claims: Any) -> str:
        """Return a signed token for a GitHub job run; `claims` override the defaults."""
        now = int(time.time())
        usual = {
            "iss": self.address, "aud": audience, "iat": now, "exp": now + 300, "repository": "acme/shop",
            "repository_id": "42", "workflow_ref": "acme/shop/.github/workflows/release.yml@refs/heads/main",
            "sha": "c0ffee", "environment": "production",
        }  # fmt: skip
        return jwt.encode(usual | claims, key or self.key, algorithm="RS256", headers={"kid": "one"})


@contextmanager
def running_issuer() -> Iterator[Issuer]:
    """Yield an issuer that answers until the end of the block."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            document = issuer.answer(self.path)
            self.send_response(404 if document is None else 200)
            self.end_headers()
            self.wfile.write(json.dumps(document).encode())

        def log_message(self, *_: Any) -> None:
            return

    with listening(Handler) as address:
        issuer = Issuer(address)
        yield issuer
