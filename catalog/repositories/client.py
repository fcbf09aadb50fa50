"""Requests to a chart repository: its credentials and its CA, its requests to wait, and its errors."""

from __future__ import annotations

import base64
import itertools
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime

from anywhere.lib import outgoing
from anywhere.lib.http_client import HttpClient, RequestError, Response
from catalog.repositories import errors
from catalog.rules.http_headers import retry_after

MAX_REDIRECTS = 10  # as in Helm
DEADLINE_SECONDS = 300.0
TRANSIENT = (408, 429, 500, 502, 503, 504)
RETRIES = 3
FIRST_PAUSE = 0.25  # seconds; it doubles with each retry
LONGEST_PAUSE = 10.0  # a longer Retry-After postpones the next refresh instead


@dataclass(frozen=True)
class RepositoryClient:
    """Reads from one repository. `user` and `password` go to the host of `home` and to no other."""

    home: str
    user: str = field(default="", repr=False)
    password: str = field(default="", repr=False)
    ca: str = field(default="", repr=False)
    is_registry: bool = False  # it gets credentials only when it asks, and Helm retries its transient errors

    @contextmanager
    def get(
        self, url: str, headers: Mapping[str, str] | None = None, *, limit: int, method: str = "GET"
    ) -> Iterator[Response]:
        """Send a request and yield the response, whatever its status; raise RepositoryFault if there is none.

        An Authorization header from the caller is sent to the first host only.
        """
        trusted = self._origins() if self.password and not self.is_registry else []
        client = HttpClient(
            DEADLINE_SECONDS, MAX_REDIRECTS, ca=self.ca, authorization=dict.fromkeys(trusted, self.basic())
        )
        try:
            for retries in itertools.count():
                with client.request(method, url, headers, limit=limit) as response:
                    if (pause := self._pause(response, retries)) is None:
                        yield response
                        return
                time.sleep(pause)
        except RequestError as error:
            raise errors.request_failed(error) from None

    def basic(self) -> str:
        """Return the Authorization header for basic authentication."""
        return "Basic " + base64.b64encode(f"{self.user}:{self.password}".encode()).decode()

    def is_home(self, response: Response) -> bool:
        """Return whether the response is from a server that may get the credentials."""
        return outgoing.parse(response.url).origin in self._origins()

    def checked(self, response: Response) -> Response:
        """Return a successful response; raise RepositoryFault with the cause of any other."""
        if response.status == 200:
            return response
        if response.status in errors.DENIED and not self.is_home(response):
            raise errors.denied_elsewhere(self.home, response.url, response.status)
        raise errors.repository_status(response.url, response.status, _requested_wait(response))

    def _origins(self) -> list[outgoing.Origin]:
        """Return the origin of `home`, and the one to which a server redirects from HTTP to HTTPS."""
        home = outgoing.parse(self.home)
        return [home.origin, *([(home.host, outgoing.TLS_PORT, True)] if home.port == outgoing.PLAIN_PORT else [])]

    def _pause(self, response: Response, retries: int) -> float | None:
        """Return the seconds to wait before the request is repeated; None if this response is the result."""
        if response.status not in TRANSIENT or retries >= RETRIES:
            return None
        if (requested := _requested_wait(response)) is not None:
            return requested if requested <= LONGEST_PAUSE else None
        return FIRST_PAUSE * 2.0**retries if self.is_registry else None


def _requested_wait(response: Response) -> float | None:
    return retry_after(response.headers.get("Retry-After", ""), datetime.now(UTC))
