"""Reads the webhook events of pull requests.

GitHub: https://docs.github.com/en/webhooks/webhook-events-and-payloads#pull_request. Gitea and Forgejo send the same
fields. GitLab: https://docs.gitlab.com/user/project/integrations/webhook_events/#merge-request-events.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from anywhere.kubernetes.objects import mapping_at, text_at, value_at
from anywhere.lib.times import parse_time

GITHUB, GITLAB, GITEA = "github", "gitlab", "gitea"
# Only GitHub marks bots. GitLab names the users of its access tokens and service accounts by a pattern.
_BOT_NAME = re.compile(
    r"(?i)\[bot\]$|(^|[-_.])bot$|^(project|group)_\d+_bot|^service_account_|renovate|dependabot|^(gitea|forgejo)-actions$"
)
_BOT_BRANCHES = ("dependabot/", "dependabot-", "renovate/", "snyk-fix-", "snyk-upgrade-")  # also with a person's token


@dataclass(frozen=True)
class PullRequest:
    """A pull request as an event shows it. `repository` is the path of the one that it is for, such as acme/shop.

    `identity` stays the same when that repository is renamed; it is empty if the event has none.
    """

    host: str
    repository: str
    number: int
    title: str
    url: str
    commit: str
    is_fork: bool
    is_open: bool
    changed_at: datetime | None
    is_bot: bool
    identity: str


def pull_request(headers: Mapping[str, str], event: Any) -> PullRequest | None:
    """Return the pull request of an event; None for any other event."""
    if text_at(event, "object_kind") == "merge_request":
        host, request = GITLAB, mapping_at(event, "object_attributes")
        repository, number = text_at(event, "project", "path_with_namespace"), request.get("iid")
        url, commit = text_at(request, "url"), text_at(request, "last_commit", "id")
        origin, target = request.get("source_project_id"), request.get("target_project_id")
        branch, user = text_at(request, "source_branch"), mapping_at(event, "user")  # the user has caused this event
        author = user if user.get("id") == request.get("author_id") else {}
    else:
        host, request = GITEA if "X-Gitea-Event" in headers else GITHUB, mapping_at(event, "pull_request")
        repository, number = text_at(event, "repository", "full_name"), request.get("number")
        url, commit = text_at(request, "html_url"), text_at(request, "head", "sha")
        # On Gitea any reader can open a request without a branch, by a push to refs/for/.
        branch, author = text_at(request, "head", "ref"), mapping_at(request, "user")
        has_branch = not branch.startswith("refs/")
        origin, target = has_branch and value_at(request, "head", "repo", "id"), value_at(request, "base", "repo", "id")
    is_path = re.fullmatch(r"[\w./~+-]{1,300}", repository) and ".." not in repository.split("/")
    is_named = type(number) is int and 0 < number < 2**31 and is_path
    if not (is_named and isinstance(number, int) and re.fullmatch(r"[0-9a-f]{40}|[0-9a-f]{64}", commit)):
        return None
    url = url if re.fullmatch(r"https?://[!-~]{1,490}", url) else ""
    server = url.partition("://")[2].partition("/")[0]
    return PullRequest(
        host, repository.lower(), number, " ".join(text_at(request, "title").replace("\0", "").split())[:200],
        url, commit, is_fork=not origin or origin != target,
        is_open=text_at(request, "state") in ("open", "opened", "locked"),  # GitLab locks one while it merges
        changed_at=parse_time(text_at(request, "updated_at").replace(" UTC", "Z")),
        is_bot=_is_bot(author, branch), identity=f"{host} {server} {target}" if type(target) is int else "",
    )  # fmt: skip


def _is_bot(author: Mapping[str, Any], branch: str) -> bool:
    name = text_at(author, "login") or text_at(author, "username")
    return author.get("type") == "Bot" or bool(_BOT_NAME.search(name[:200])) or branch.startswith(_BOT_BRANCHES)
