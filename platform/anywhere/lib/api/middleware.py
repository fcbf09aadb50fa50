"""Middleware: request limits, checked before any work, and browser security headers."""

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
LONGEST_NUMBER = 20  # digits; Python refuses to parse integers with thousands of digits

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
    """Assigns each request an id, used in its log lines, the X-Request-ID header and internal error responses.

    An id that came with the request, from a proxy for example, is reused.
    """

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Return the response with the id header."""
        given = request.headers.get(REQUEST_ID, "")
        id_ = given if GOOD_ID.fullmatch(given) else uuid.uuid4().hex
        request.log_id = id_  # type: ignore[attr-defined]  # for lines logged after the response
        with log_context.facts(request=id_):
            response = self.get_response(request)
        response[REQUEST_ID] = id_
        return response


class LimitsMiddleware:
    """Refuses an oversized body, an invalid Content-Length and NUL bytes before anything is read."""

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Return an error response, or pass the request on."""
        refusal = self.refusal(request)
        return as_response(refusal) if refusal else self.get_response(request)

    @staticmethod
    def refusal(request: HttpRequest) -> UserFault | None:
        """Return the error to refuse the request with, or None."""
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
            return UserFault("The URL has a NUL character.", code="request.malformed")
        return None


class CompressionMiddleware(GZipMiddleware):
    """Compresses responses that their view marks as free of secrets."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        """Compress the response if that is allowed and the client accepts it."""
        may_be = response.status_code == 200 and getattr(response, "may_be_compressed", False)
        return super().process_response(request, response) if may_be else response


class SlashMiddleware:
    """Accepts API paths without their trailing slash.

    A redirect would work for reads, but clients follow it with a GET, which loses a write.
    """

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Append the slash when only the path with the slash exists."""
        path = request.path_info
        is_open = path.startswith("/api/") and not path.endswith("/")
        if is_open and not is_valid_path(path) and is_valid_path(f"{path}/"):
            request.path_info = request.META["PATH_INFO"] = f"{path}/"
            request.path = f"{request.path}/"
        return self.get_response(request)


class SecurityHeadersMiddleware:
    """Adds the Content-Security-Policy, and keeps shared caches from storing API responses."""

    def __init__(self, get_response: Next) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Add the headers to the response; a view's own policy is kept."""
        response = self.get_response(request)
        response.headers.setdefault("Content-Security-Policy", POLICY)
        response.headers.setdefault("Permissions-Policy", "camera=(), geolocation=(), microphone=()")
        if request.path.startswith("/api/"):
            response.headers.setdefault("Cache-Control", "private, no-cache")
        return response
