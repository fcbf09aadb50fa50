"""Query parameters: an endpoint accepts those in its OpenAPI description; the error for any other lists them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from drf_spectacular.utils import OpenApiParameter
from rest_framework.request import Request
from rest_framework.settings import api_settings
from rest_framework.views import APIView

from anywhere.lib.api.faults import InvalidRequest, UnknownParameter

PAGE = [
    OpenApiParameter("cursor", str, description="`next` or `previous` of a page, or the cursor in it."),
    OpenApiParameter(
        "limit",
        {"type": "integer", "minimum": 1},
        description="Rows per page, 50 by default. More than 200 means 200; `limit` of the page is the value used.",
    ),
]
TRUE_OR_FALSE = ("true", "false")
_declared: dict[tuple[type, str], tuple[OpenApiParameter, ...]] = {}


def check(view: APIView, request: Request) -> None:
    """Raise UnknownParameter or InvalidRequest for a query that the endpoint does not accept.

    An empty value counts as absent.
    """
    if not request.query_params or not hasattr(view, (request.method or "").lower()):
        return
    known = {parameter.name: parameter for parameter in _declared_by(view, request.method or "GET")}
    unknown = [name for name in request.query_params if name not in known and name != api_settings.URL_FORMAT_OVERRIDE]
    if unknown:
        takes = f"It takes: {', '.join(known)}." if known else "It takes none."
        fields = {name[:60]: [f"This endpoint has no such parameter. {takes}"] for name in unknown}
        raise UnknownParameter(f"Remove {', '.join(fields)}. {takes}", fields=fields)
    found = {
        name: [_problem(parameter, value) for value in request.query_params.getlist(name) if value]
        for name, parameter in known.items()
    }
    wrong = {
        name: [problem for problem in problems if problem][:1] for name, problems in found.items() if any(problems)
    }
    if wrong:
        raise InvalidRequest(" ".join(f"{name}: {messages[0]}" for name, messages in wrong.items()), fields=wrong)


def _problem(parameter: OpenApiParameter, value: str) -> str:
    """Return why the value is invalid for the parameter, or ""."""
    allowed = _allowed(parameter)
    if allowed and value not in allowed:
        return f"This has to be one of {', '.join(allowed)}."
    if parameter.type is int and not is_number(value):
        return "This has to be a whole number."
    return ""


def is_number(text: str) -> bool:
    """Return whether a text is a whole number that a column can hold."""
    return text.isascii() and text.removeprefix("-").isdigit() and len(text) < 10


def _allowed(parameter: OpenApiParameter) -> tuple[str, ...]:
    if parameter.enum:
        return tuple(str(value) for value in parameter.enum)
    return TRUE_OR_FALSE if parameter.type is bool else ()


def _declared_by(view: APIView, method: str) -> tuple[OpenApiParameter, ...]:
    """Return the query parameters that `@extend_schema` declares for the method, plus the pagination parameters."""
    method = "GET" if method == "HEAD" else method
    key = (type(view), method)
    if key not in _declared:
        handler: Any = getattr(view, method.lower(), None)
        extra: Mapping[str, Any] = getattr(handler, "kwargs", {})
        found = []
        if "schema" in extra:
            description = extra["schema"]()
            description.view, description.method = view, method
            found = [one for one in description.get_override_parameters() if one.location == OpenApiParameter.QUERY]
        if method == "GET" and getattr(view, "is_paged", False):
            found += PAGE
        _declared[key] = tuple(found)
    return _declared[key]
