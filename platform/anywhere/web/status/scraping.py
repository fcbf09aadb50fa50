"""Who may read /metrics: Prometheus with the token of the settings, and administrators of the portal."""

from __future__ import annotations

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.utils.crypto import constant_time_compare
from django.views.decorators.http import require_safe
from prometheus_client import CONTENT_TYPE_PLAIN_0_0_4
from rest_framework.authentication import SessionAuthentication
from rest_framework.request import Request

from anywhere.accounts.access import check_administrator
from anywhere.accounts.models import User
from anywhere.accounts.tokens import TokenAuthentication
from anywhere.lib.api import errors
from anywhere.lib.api.faults import SignInNeeded, as_response
from anywhere.web.status.metrics import exposition


@require_safe
def metrics(request: HttpRequest) -> HttpResponse:
    """Return the metrics, or an error. Local requests are not exempt: a local proxy may forward remote ones."""
    try:
        _check(request)
    except Exception as error:
        refusal = as_response(errors.as_app_error(error))
        if refusal.status_code == 401:
            refusal["WWW-Authenticate"] = 'Bearer realm="anywhere"'
        return refusal
    return HttpResponse(exposition(), content_type=CONTENT_TYPE_PLAIN_0_0_4, headers={"Cache-Control": "no-store"})


def _check(request: HttpRequest) -> None:
    given = request.headers.get("Authorization", "")
    if settings.METRICS_TOKEN and constant_time_compare(given, f"Bearer {settings.METRICS_TOKEN}"):
        return
    user = Request(request, authenticators=[TokenAuthentication(), SessionAuthentication()]).user
    if not isinstance(user, User):
        raise SignInNeeded("Send the token of ANYWHERE_METRICS_TOKEN, or one of an administrator of the portal.")
    check_administrator(user)
