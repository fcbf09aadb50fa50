"""Counts requests and how long they take, by the template of their route."""

from __future__ import annotations

import time
from collections.abc import Callable

from django.http import HttpRequest, HttpResponse

from anywhere.lib.counters import Counter, Histogram

METHODS = ("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE")
APP = "app"  # the browser app: every URL outside the API; its regex would make an unreadable label
NONE = "none"
REQUESTS = Counter("anywhere_http_requests", "Requests that were answered.", ("route", "method", "status"))
DURATION = Histogram(
    "anywhere_http_request_duration_seconds",
    "Time until a request was answered; for an event stream, until it began.",
    ("route", "method"),
    (0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30),
)


class RequestCountsMiddleware:
    """Counts every request that reaches Django."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Count and time the request; return the response."""
        began = time.perf_counter()
        response = self.get_response(request)
        method = request.method if request.method in METHODS else "other"
        route = route_of(request)
        REQUESTS.add(route, str(method), str(response.status_code))
        DURATION.observe(time.perf_counter() - began, route, str(method))
        return response


def route_of(request: HttpRequest) -> str:
    """Return the route template, such as `/api/v1/clusters/<uuid:id>/`; "none" when no route matches."""
    if request.resolver_match is None:
        return APP if request.path.startswith("/assets/") else NONE
    route = request.resolver_match.route
    return APP if route.startswith("^") else f"/{route}"
