"""The portal URL that redirects to the web page of a service: /open/LABEL?to=PATH."""

from __future__ import annotations

from urllib.parse import quote, urlencode

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.views.decorators.http import require_safe

from anywhere.accounts.models import User
from anywhere.lib.errors import AppError
from services.pages import actions, selectors
from services.pages.rules import page_text


@require_safe
def open_page(request: HttpRequest, label: str) -> HttpResponse:
    """Redirect to the page's own host with a one-time sign-in code; anonymous users sign in to the portal first."""
    user = request.user
    if not isinstance(user, User):
        return HttpResponseRedirect(f"/sign-in?next={quote(request.get_full_path(), safe='')}")
    try:
        selectors.check_available()
        page = actions.page_for(user, label)
        path = request.GET.get("to") or selectors.start_path(page)
        code = actions.begin(page, user, request.session.session_key or "")
    except AppError as error:
        text = page_text.page_text(error.title, error.detail, "/", "To Anywhere")
        return HttpResponse(text, status=error.http_status, headers={"Cache-Control": "no-store"})
    answer = HttpResponseRedirect(f"{selectors.origin(label)}/.anywhere/enter?{urlencode({'code': code, 'to': path})}")
    answer["Cache-Control"], answer["Referrer-Policy"] = "no-store", "no-referrer"
    return answer
