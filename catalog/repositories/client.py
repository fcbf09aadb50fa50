"""Requests to a chart repository: its credentials and its CA, and its errors."""

from __future__ import annotations

import base64
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field

from anywhere.lib import outgoing
from anywhere.lib.http_client import HttpClient, RequestError, Response
from catalog.repositories import errors

MAX_REDIRECTS = 5
DEADLINE_SECONDS = 300.0


@dataclass(frozen=True)
class RepositoryClient:
    """Reads from one repository. `user` and `password` go to the host of `home` and to no other."""

    home: str
    user: str = field(default="", repr=False)
    password: str = field(default="", repr=False)
    ca: str = field(default="", repr=False)

    @contextmanager
    def get(
        self,
        url: str,
        headers: Mapping[str, str] | None = None,
        *,
        limit: int,
        sign_in: bool = True,
        method: str = "GET",
    ) -> Iterator[Response]:
        """Send a request and yield the response, whatever its status; raise RepositoryFault if there is none.

        An Authorization header from the caller is sent to the first host only.
        """
        authorization = {outgoing.parse(self.home).origin: self.basic()} if sign_in and self.password else {}
        client = HttpClient(DEADLINE_SECONDS, MAX_REDIRECTS, ca=self.ca, authorization=authorization)
        try:
            with client.request(method, url, headers, limit=limit) as response:
                yield response
        except RequestError as error:
            raise errors.request_failed(error) from None

    def basic(self) -> str:
        """Return the Authorization header for basic authentication."""
        return "Basic " + base64.b64encode(f"{self.user}:{self.password}".encode()).decode()
