"""OpenTelemetry tracing, enabled by its standard environment variables; without them it is not imported."""

from __future__ import annotations

import functools
import logging
import os
from collections.abc import Iterator, Mapping, MutableMapping
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Any

from anywhere import __version__

logger = logging.getLogger(__name__)
ENDPOINTS = ("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
PACKAGES = "opentelemetry-sdk opentelemetry-exporter-otlp-proto-http"
_NOTHING: AbstractContextManager[None] = nullcontext()


def is_on() -> bool:
    """Return whether traces are sent."""
    return _tracer() is not None


def span(
    name: str,
    kind: str = "INTERNAL",
    facts: Mapping[str, Any] | None = None,
    parent: Mapping[str, str] | None = None,
) -> Any:
    """Return a context manager for a span with `facts` as attributes; `parent` holds the incoming trace headers.

    Only an exception's type is recorded: its message may hold sensitive data.
    """
    return _NOTHING if _tracer() is None else _span(name, kind, facts or {}, parent)


def inject(headers: MutableMapping[str, Any]) -> None:
    """Add the current trace context to a message's headers."""
    if _tracer() is not None:
        from opentelemetry.propagate import inject as add

        add(headers)


@contextmanager
def _span(name: str, kind: str, facts: Mapping[str, Any], parent: Mapping[str, str] | None) -> Iterator[Any]:
    from opentelemetry.propagate import extract
    from opentelemetry.trace import SpanKind, StatusCode

    context = None if parent is None else extract(parent)
    options = {"context": context, "kind": SpanKind[kind], "attributes": dict(facts)}
    with _tracer().start_as_current_span(
        name, record_exception=False, set_status_on_exception=False, **options
    ) as opened:
        try:
            yield opened
        except BaseException as error:
            opened.set_attribute("error.type", type(error).__name__)
            opened.set_status(StatusCode.ERROR)
            raise


@functools.cache
def _tracer() -> Any:
    """Return the tracer; None when tracing is off."""
    is_off = (
        os.environ.get("OTEL_SDK_DISABLED", "").lower() == "true" or os.environ.get("OTEL_TRACES_EXPORTER") == "none"
    )
    if is_off or not any(os.environ.get(name) for name in ENDPOINTS):
        return None
    try:
        from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
        from opentelemetry.sdk.resources import Resource
        from opentelemetry.sdk.trace import TracerProvider
        from opentelemetry.sdk.trace.export import BatchSpanProcessor
    except ImportError:
        logger.warning("No traces are sent: OpenTelemetry is not installed. Run: pip install %s", PACKAGES)
        return None
    name = os.environ.get("OTEL_SERVICE_NAME", "anywhere")
    provider = TracerProvider(resource=Resource.create({"service.name": name, "service.version": __version__}))
    provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter()))
    return provider.get_tracer("anywhere", __version__)
