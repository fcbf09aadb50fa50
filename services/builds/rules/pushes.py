"""Reads what git hosts say about pushes: their webhooks, and a repository's list of refs."""

from __future__ import annotations

import hmac
import re
from collections.abc import Mapping
from typing import Any

from anywhere.kubernetes.objects import text_at

_REF = re.compile(r"([0-9a-f]{40})[ \t]([^\x00\s]+)")


def is_signed(secret: str, headers: Mapping[str, str], body: bytes) -> bool:
    """Return whether a request has the signature of GitHub, Gitea and Forgejo, or GitLab's token."""
    signature = hmac.new(secret.encode(), body, "sha256").hexdigest()
    expected = {"X-Hub-Signature-256": f"sha256={signature}", "X-Gitlab-Token": secret}
    return any(hmac.compare_digest(headers.get(name, "").encode(), text.encode()) for name, text in expected.items())


def pushed_commit(event: Any, ref: str) -> str:
    """Return the commit that an event has pushed to a ref, by default to the default branch; else ""."""
    ref = ref or text_at(event, "repository", "default_branch") or text_at(event, "project", "default_branch")
    commit = text_at(event, "after")
    is_push = re.fullmatch(r"[0-9a-f]{40,64}", commit) and commit.strip("0")  # zeros: the ref was deleted
    return commit if is_push and ref and text_at(event, "ref") in _full_names(ref) else ""


def listed_commit(listing: str, ref: str) -> str:
    """Return the commit of a ref in the response to info/refs; "" when it is not listed."""
    commits = {name: commit for commit, name in _REF.findall(listing)}
    return next((commits[name] for name in _full_names(ref or "HEAD") if name in commits), "")


def _full_names(ref: str) -> tuple[str, ...]:
    return f"{ref}^{{}}", ref, f"refs/tags/{ref}^{{}}", f"refs/tags/{ref}", f"refs/heads/{ref}"
