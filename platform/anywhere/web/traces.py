"""Spans of requests, and of the tasks that they send to workers."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from celery.signals import before_task_publish, task_postrun, task_prerun
from django.http import HttpRequest, HttpResponse

from anywhere.lib import tracing
from anywhere.web.request_counts import route_of

PARENT = "traceparent"
_open = "anywhere_span"


class TracesMiddleware:
    """Opens a span for each request, as a part of the trace that its headers name."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Handle the request inside a span and return the response."""
        parent = {PARENT: request.headers.get(PARENT, "")}
        facts = {"http.request.method": str(request.method)}
        with tracing.span(str(request.method), "SERVER", facts, parent) as opened:
            response = self.get_response(request)
            if opened is not None:
                opened.update_name(f"{request.method} {route_of(request)}")
                opened.set_attributes(
                    {"http.route": route_of(request), "http.response.status_code": response.status_code}
                )
            return response


@before_task_publish.connect
def name_parent(headers: dict[str, Any] | None = None, **kwargs: Any) -> None:
    """Add the current trace context to the task's headers."""
    if headers is not None:
        tracing.inject(headers)


@task_prerun.connect
def begin(sender: Any, args: Sequence[Any] = (), **kwargs: Any) -> None:
    """Open a span for a task that has a parent span; beat's periodic tasks have none."""
    parent = getattr(sender.request, PARENT, None)
    if parent and tracing.is_on():
        facts = {"anywhere.arguments": [str(one) for one in args]}
        opened = tracing.span(sender.name, "CONSUMER", facts, {PARENT: parent})
        opened.__enter__()
        setattr(sender.request, _open, opened)


@task_postrun.connect
def end(sender: Any, **kwargs: Any) -> None:
    """Close the task's span."""
    opened = getattr(sender.request, _open, None)
    if opened is not None:
        opened.__exit__(None, None, None)
