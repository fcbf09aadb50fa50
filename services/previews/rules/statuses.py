"""The request that sets the status of a commit.

GitHub: https://docs.github.com/en/rest/commits/statuses. Gitea has the same below /api/v1.
GitLab: https://docs.gitlab.com/api/commits/#set-the-pipeline-status-of-a-commit.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import quote, urlsplit

from services.builds.rules import ssh
from services.previews.rules.events import GITEA, GITLAB

# For each state of a preview: that of GitHub and Gitea, that of GitLab, and the text, which strangers may read.
STATUSES = {
    "needs_permission": ("pending", "pending", "A member has to allow the preview of this commit."),
    "waiting": ("pending", "pending", "The preview waits."),
    "deploying": ("pending", "running", "The preview is being deployed."),
    "ready": ("success", "success", "The preview is ready."),
    "failed": ("failure", "failed", "The preview has failed."),
}
UNFINISHED = ("needs_permission", "waiting", "deploying")
CANCELLED = "cancelled"  # ends the status of a commit that gets no preview any more
_CANCELLATION = (
    "error",
    "canceled",
    "The preview was cancelled: the request is closed, expired or has a newer commit.",
)


@dataclass(frozen=True)
class CommitStatus:
    """What the git host shows beside a commit. `name` tells it from other checks, and `url` is its link."""

    commit: str
    state: str
    name: str
    url: str
    fork_request: int = 0  # the number of the pull request, if no branch of the repository has the commit


def is_repository(git_url: str, path: str) -> bool:
    """Return whether an address is that of the repository with this path, by HTTP or SSH."""
    return _trimmed(git_url).lower().endswith((f"/{path}", f":{path}"))


def origin_of(git_url: str) -> str:
    """Return the origin of the web server that has a repository."""
    if host := ssh.host_of(git_url):
        return f"https://{host}"
    parts = urlsplit(git_url)
    return f"{parts.scheme}://{parts.netloc}"


def request(
    host: str, git_url: str, path: str, status: CommitStatus, former_paths: Sequence[str] = ()
) -> tuple[str, dict[str, str]]:
    """Return the URL to post to, and the JSON body. The server follows from the app's own source, never from an event.

    The app may still have one of the repository's `former_paths`.
    """
    in_url = max((known for known in (path, *former_paths) if is_repository(git_url, known)), key=len)
    # A host may be served below a path of its own.
    root = origin_of(git_url) if ssh.host_of(git_url) else _trimmed(git_url)[: -len(in_url) - 1]
    common, of_gitlab, text = _CANCELLATION if status.state == CANCELLED else STATUSES[status.state]
    body = {"target_url": status.url, "description": text}
    if host == GITLAB:
        url = f"{root}/api/v4/projects/{quote(path, safe='')}/statuses/{status.commit}"
        ref = {"ref": f"refs/merge-requests/{status.fork_request}/head"} if status.fork_request else {}
        return url, body | ref | {"state": of_gitlab, "name": status.name}
    api = "https://api.github.com" if root == "https://github.com" else f"{root}/api/v{1 if host == GITEA else 3}"
    return f"{api}/repos/{path}/statuses/{status.commit}", body | {"state": common, "context": status.name}


def is_retryable(code: int, body: bytes) -> bool:
    """Return whether a host may take the same status later.

    GitLab answers 409 while it writes another one, and GitHub may answer 403 at its rate limits.
    """
    return code in (409, 429) or code >= 500 or (code == 403 and b"rate limit" in body)


def is_taken(code: int, body: bytes) -> bool:
    """Return whether the commit has the status. GitLab refuses a second "pending", and one after "running"."""
    return code < 300 or (code == 400 and b"Cannot transition status" in body)


def _trimmed(git_url: str) -> str:
    return git_url.rstrip("/").removesuffix(".git")
