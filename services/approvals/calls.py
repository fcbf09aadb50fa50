"""An API call as it is stored, and carrying it out later."""

from __future__ import annotations

import io
import json
from collections.abc import Sequence
from dataclasses import asdict
from typing import Any, TypedDict
from urllib.parse import urlsplit
from uuid import UUID

from django.conf import settings
from django.core.handlers.wsgi import WSGIRequest
from django.urls import resolve
from django.utils.crypto import salted_hmac
from rest_framework.request import Request

from anywhere.accounts.models import ApiToken, User
from services.approvals.plans import PlannedStep

SINGLE_SERVICE = ("/api/v1/services/", "/api/v1/policies/")


class StoredCall(TypedDict):
    """What is needed to repeat a call."""

    method: str
    path: str
    query: str
    body: Any


def call_of(request: Request) -> StoredCall:
    """Return the call of a request, without its headers."""
    body = json.loads(json.dumps(request.data, sort_keys=True, default=str))
    return StoredCall(method=str(request.method), path=request.path_info, query=request.GET.urlencode(), body=body)


def token_of(user: User) -> dict[str, Any]:
    """Return what restricts the token of a service account; nothing for a person."""
    if (token := user.token) is None or not user.is_service_account:
        return {}
    cluster = str(token.cluster_id) if token.cluster_id else None
    return {"scopes": token.scopes, "cluster_id": cluster, "namespace": token.namespace}


def options_of(call: StoredCall) -> dict[str, Any]:
    """Return the fields that a plan shows as they were sent: not values and URIs, which may have secrets."""
    if not call["path"].startswith(SINGLE_SERVICE) or not isinstance(call["body"], dict):
        return {}
    hidden = ("values", "uri", "confirm", "cluster")
    return {key: value for key, value in call["body"].items() if key not in hidden and value is not False}


def digest_of(content: object, steps: Sequence[PlannedStep]) -> str:
    """Return an HMAC of a request and its plan: the passwords in a body could be guessed from a plain hash."""
    text = json.dumps([content, [asdict(step) for step in steps]], sort_keys=True)
    return salted_hmac("approvals", text, algorithm="sha256").hexdigest()


def carry_out(call: StoredCall, user: User, token: dict[str, Any]) -> None:
    """Run the call's view as this user, with the role that they have now; raise what the view raises."""
    body, portal = json.dumps(call["body"]).encode(), urlsplit(settings.PUBLIC_URL)
    environ = {
        "REQUEST_METHOD": call["method"], "PATH_INFO": call["path"], "QUERY_STRING": call["query"],
        "CONTENT_TYPE": "application/json", "CONTENT_LENGTH": str(len(body)), "HTTP_HOST": portal.netloc,
        "wsgi.input": io.BytesIO(body), "wsgi.url_scheme": portal.scheme,
    }  # fmt: skip
    route: Any = resolve(call["path"])
    view = route.func.view_class(args=route.args, kwargs=route.kwargs, **route.func.view_initkwargs)
    view.request = view.initialize_request(WSGIRequest(environ))
    user.token = ApiToken(user=user, **token) if token else None
    if user.token and token["cluster_id"]:
        user.token.cluster_id = UUID(token["cluster_id"])
    view.request.user, view.request.auth = user, user.token
    getattr(view, call["method"].lower())(view.request, *route.args, **route.kwargs)
