"""Tells the git host the state of a preview, as the status of a commit."""

from __future__ import annotations

import json

from django.conf import settings

from anywhere.lib.http_client import HttpClient, RequestError
from services.builds import selectors as builds
from services.previews import errors, selectors
from services.previews.models import Preview, PreviewSettings
from services.previews.rules import statuses


def unreported(preview: Preview) -> list[tuple[str, str]]:
    """Return (commit, state) of what the git host has yet to learn, in order. Each status that was begun is ended."""
    state, due = selectors.state_of(preview), []
    has_status = state in statuses.STATUSES
    if preview.unfinished_commit and (preview.unfinished_commit != preview.commit or not selectors.is_wanted(preview)):
        due.append((preview.unfinished_commit, statuses.CANCELLED))
    elif preview.unfinished_commit and not has_status and preview.deployed_commit == preview.commit:
        due.append((preview.commit, statuses.CANCELLED))  # a person has removed it
    if has_status and preview.reported != f"{preview.commit} {state}":
        due.append((preview.commit, state))
    return due


def report(preview: Preview) -> None:
    """Set the statuses that have changed. A host that is busy or does not answer is asked again."""
    row, rows = preview.settings, Preview.objects.filter(pk=preview.pk)
    if row is None:
        return
    for commit, state in unreported(preview):
        is_unfinished = state in statuses.UNFINISHED
        if is_unfinished:  # before the request, which may arrive although its answer does not
            rows.update(unfinished_commit=commit)
        try:
            problem = _send(preview, row, commit, state)
        except RequestError as error:
            rows.update(report_problem=str(error))
            return
        rows.update(reported=f"{commit} {state}", report_problem=problem, unfinished_commit=commit * is_unfinished)


def _send(preview: Preview, row: PreviewSettings, commit: str, state: str) -> str:
    """Return why the commit does not get the status, or ""; raise RequestError if another attempt may help."""
    if (app := next(iter(selectors.apps_from_git(row.source, preview.paths)), None)) is None:
        return ""
    git_url = selectors.git_url(app)
    token = (row.tokens or {}).get(statuses.origin_of(git_url)) or (app.secrets or {}).get("source.git.token")
    if not token:
        return errors.NO_TOKEN
    page = f"{settings.PUBLIC_URL}/o/{preview.organization.slug}/projects/{row.source.project.name}"
    page += f"/{preview.environment.name}" if preview.environment else ""
    link = (selectors.app_url(preview) if state == "ready" else "") or page
    name = f"Anywhere / {row.source.reference}"
    status = statuses.CommitStatus(commit, state, name, link, preview.number * preview.is_fork)
    url, body = statuses.request(preview.host, git_url, preview.repository, status, preview.paths)
    return _post(url, body, token, builds.settings_of(preview.organization_id).ca)


def _post(url: str, body: object, token: str, ca: str) -> str:
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    client = HttpClient(seconds=10, redirects=3, ca=ca)
    with client.request("POST", url, headers, json.dumps(body).encode(), limit=1 << 20) as response:
        code, answer = response.status, response.read_all()
    if statuses.is_retryable(code, answer):
        raise RequestError(url, f"answered {code}.")
    return "" if statuses.is_taken(code, answer) else errors.STATUS_REFUSED.format(status=code)
