"""Endpoints that the join script calls. It has no user account: its one-time code identifies the join.

Responses are plain text, for a shell to parse or print.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe
from rest_framework.exceptions import ValidationError

from anywhere.accounts.throttles import CodeAttempts
from anywhere.clusters import errors, join_script, joins
from anywhere.clusters.api.serializers import ArriveIn, JoinTokenIn
from anywhere.clusters.models import Join
from anywhere.lib.errors import AppError

NO_STORE = {"Cache-Control": "no-store"}


def portal_of(request: HttpRequest) -> str:
    """Return the portal's base URL as the client reached it."""
    return request.build_absolute_uri("/").rstrip("/")


def _find(request: HttpRequest, code: Any, token: str = "") -> Join:
    guesses = CodeAttempts(request, "join")
    if wait := guesses.wait():
        raise errors.too_many_join_codes(wait)
    try:
        return joins.find(code, token)
    except errors.JoinCodeRefused:
        guesses.wrong()
        raise


@require_safe
def script(request: HttpRequest, code: str) -> HttpResponse:
    """Return the join script; for an invalid code, return a script that prints the error."""
    try:
        _find(request, code)
        text = join_script.script(portal_of(request), code)
    except AppError as refused:
        text = join_script.refusal(refused.detail)
    return HttpResponse(text, content_type="text/x-shellscript; charset=utf-8", headers=NO_STORE)


def _as_text(view: Callable[[HttpRequest], str]) -> Callable[[HttpRequest], HttpResponse]:
    @wraps(view)
    def answer(request: HttpRequest) -> HttpResponse:
        status = 200
        try:
            text = view(request)
        except AppError as refused:
            text, status = refused.detail, refused.http_status
        except ValidationError, ValueError, RecursionError:
            text, status = "the portal cannot read what the script sent. Get a new command.", 400
        return HttpResponse(text, status=status, content_type="text/plain; charset=utf-8", headers=NO_STORE)

    return answer


@csrf_exempt
@require_POST
@_as_text
def step(request: HttpRequest) -> str:
    """Return the objects for the script to create or, once it sends a token, the URL of the progress page."""
    body = json.loads(request.body)
    shape = JoinTokenIn if isinstance(body, dict) and "token" in body else ArriveIn
    read = shape(data=body)
    read.is_valid(raise_exception=True)
    report = dict(read.validated_data)
    join = _find(request, report["code"], report.get("token", ""))
    if shape is ArriveIn:
        return joins.arrive(join, report)
    joined = joins.accept(join, report["token"], report["visit"])
    page = f"{portal_of(request)}/o/{joined.organization.slug}/operations/{joined.operation_id}"
    agent = joins.agent_manifest(joined)
    return (f"# agent\n{agent}# end\n" if agent else "") + f"{joined.name} is being connected. Follow it at {page}"
