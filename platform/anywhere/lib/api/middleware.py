"""Limits before any work, and the headers that keep a browser from doing what our pages never ask for."""

from __future__ import annotations

import re
import uuid
from collections.abc import Callable

from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.middleware.gzip import GZipMiddleware
from django.urls import is_valid_path

from anywhere.lib import log_context
from anywhere.lib.api.faults import RequestTooLarge, as_response
from anywhere.lib.errors import UserFault

REQUEST_ID = "X-Request-ID"
GOOD_ID = re.compile(r"[A-Za-z0-9._-]{8,64}", re.ASCII)
JSON_LIMIT = 2 * 1024 * 1024
UPLOAD_LIMIT = 17 * 1024 * 1024
UPLOADS = ("multipart/form-data", "application/gzip")
QUERY_LIMIT = 8192
LONGEST_NUMBER = 20  # digits; Python reads no number of thousands of them

POLICY = "; ".join(
    (
        "default-src 'self'",
        "script-src 'self'",
        "style-src 'self' 'unsafe-inline'",
        "img-src 'self' data:",
        "font-src 'self'",
        "connect-src 'self'",
        "object-src 'none'",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors 'none'",
    )
)
Next = Callable[[HttpRequest], HttpResponse]


class RequestIdMiddleware:
    """Assigns each request an id: in its log lines, in the header X-Request-ID and in the answer to a fault.

    One that came with the request, from a proxy for example, is taken over.
    """

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Return the answer with the id."""
        given = request.headers.get(REQUEST_ID, "")
        id_ = given if GOOD_ID.fullmatch(given) else uuid.uuid4().hex
        request.log_id = id_  # type: ignore[attr-defined]  # for lines that come after the answer
        with log_context.facts(request=id_):
            response = self.get_response(request)
        response[REQUEST_ID] = id_
        return response


class LimitsMiddleware:
    """Refuses a body over the limit, a broken length and NUL bytes before anything is read."""

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Return the refusal, or what the rest of the portal answers."""
        refusal = self.refusal(request)
        return as_response(refusal) if refusal else self.get_response(request)

    @staticmethod
    def refusal(request: HttpRequest) -> UserFault | None:
        """Return why the request is not read, or None."""
        raw = request.META.get("CONTENT_LENGTH") or "0"
        if not (raw.isascii() and raw.isdigit()):
            return UserFault("The Content-Length header is not a number.", code="request.malformed")
        is_upload = (request.content_type or "") in UPLOADS
        if len(raw) > LONGEST_NUMBER or int(raw) > (UPLOAD_LIMIT if is_upload else JSON_LIMIT):
            return RequestTooLarge(f"The body is larger than {17 if is_upload else 2} MB.")
        query = request.META.get("QUERY_STRING", "")
        if len(query) > QUERY_LIMIT:
            return UserFault("The query is longer than 8 KB.", code="request.query_too_long", http_status=414)
        if "\x00" in request.path or "%00" in query or "\x00" in query:
            return UserFault("The address has a NUL character.", code="request.malformed")
        return None


class CompressionMiddleware(GZipMiddleware):
    """Compresses the answers whose view says that they have no secret."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        """Return the answer, compressed if it may be and the client takes it."""
        may_be = response.status_code == 200 and getattr(response, "may_be_compressed", False)
        return super().process_response(request, response) if may_be else response


class SlashMiddleware:
    """Takes an address of the API without its last slash for the one with it.

    A redirect would do for reading, but clients follow one with a GET, and what was to be written is lost.
    """

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Return what the address with the slash answers when only that one exists."""
        path = request.path_info
        is_open = path.startswith("/api/") and not path.endswith("/")
        if is_open and not is_valid_path(path) and is_valid_path(f"{path}/"):
            request.path_info = request.META["PATH_INFO"] = f"{path}/"
            request.path = f"{request.path}/"
        return self.get_response(request)


class SecurityHeadersMiddleware:
    """Adds the content security policy and, to answers of the API, no caching by anyone in between."""

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Return the answer with the headers; a view's own policy stays."""
        response = self.get_response(request)
        response.headers.setdefault("Content-Security-Policy", POLICY)
        response.headers.setdefault("Permissions-Policy", "camera=(), geolocation=(), microphone=()")
        if request.path.startswith("/api/"):
            response.headers.setdefault("Cache-Control", "private, no-cache")
        return response
