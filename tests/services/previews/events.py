"""A pull request event as GitHub sends it."""

from __future__ import annotations

FIRST = "a" * 40


def github_event(  # noqa: PLR0913
    number=7, commit=FIRST, state="open", minute=0, *, is_fork=False, repository="Acme/shop", ref="topic",
    author="ann", repository_id=1,
):  # fmt: skip
    request = {
        "number": number, "state": state, "title": "Add a\nbasket", "updated_at": f"2026-01-02T03:0{minute}:00Z",
        "html_url": f"https://github.com/{repository}/pull/{number}",
        "head": {"sha": commit, "ref": ref, "repo": {"id": repository_id + 100 * is_fork}},
        "base": {"repo": {"id": repository_id}}, "user": {"login": author},
    }  # fmt: skip
    return {"action": "opened", "number": number, "pull_request": request, "repository": {"full_name": repository}}
