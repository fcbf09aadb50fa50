"""Errors of previews."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault

NO_TOKEN = "The commit shows no status, because there is no token for the git host. Add one to the previews' settings."
STATUS_REFUSED = "The git host answered {status} to the commit's status. Save a token that may write statuses."


class PreviewRefused(ConflictFault):
    """The environment cannot have previews, or the pull request is not the one that was allowed."""

    code = "preview.not_possible"
    title = "This preview cannot be created"


def no_app_from_git(name: str) -> PreviewRefused:
    """Return the error for an environment in which no pull request would change anything."""
    return PreviewRefused(f"{name} has no app from a git repository. Deploy one there first.")


def of_preview(name: str) -> PreviewRefused:
    """Return the error for previews of a preview."""
    return PreviewRefused(f"{name} is a preview itself. Turn previews on for production or staging.")


def other_commit(number: int, commit: str) -> PreviewRefused:
    """Return the error for the permission of a commit that is no longer the request's newest."""
    return PreviewRefused(f"The pull request {number} is now at {commit[:7]}. Read that commit, and allow it.")


def not_a_fork(number: int) -> PreviewRefused:
    """Return the error for the permission of a request that needs none."""
    return PreviewRefused(f"The pull request {number} is from neither a fork nor a bot, so it needs no permission.")


def at_limit(limit: int) -> PreviewRefused:
    """Return why a preview waits for its turn."""
    return PreviewRefused(f"The limit of previews, {limit}, is reached. This one starts when another is removed.")


def source_moved(name: str) -> PreviewRefused:
    """Return why no preview is made of services that the settings were not saved for."""
    return PreviewRefused(f"{name} has another cluster now. Save the settings of its previews again.")


def without_app(repository: str) -> PreviewRefused:
    """Return the error for a preview that would not run the pull request's code."""
    return PreviewRefused(f"The preview would have no app of {repository}. It is shared, or was uninstalled.")


def without_owner() -> PreviewRefused:
    """Return why no preview is made in the name of somebody who has lost the role."""
    return PreviewRefused("The person who turned previews on may no longer change services. Save their settings again.")
