"""Errors of rollouts."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault


class CannotRollOut(ConflictFault):
    """The version cannot be rolled out; the detail says why."""

    code = "rollout.not_possible"
    title = "This version cannot be rolled out"


class RolloutInProgress(ConflictFault):
    """A package has one rollout at a time."""

    code = "rollout.in_progress"
    title = "Another rollout of the package is in progress"


class RolloutEnded(ConflictFault):
    """The rollout has ended, or its state does not allow this action."""

    code = "rollout.ended"
    title = "The rollout's state does not allow this"


def not_published_here(package: str) -> CannotRollOut:
    """Return the error for a package that comes from a repository."""
    return CannotRollOut(f"{package} comes from a repository, whose index determines its newest version.")


def is_stack(package: str) -> CannotRollOut:
    """Return the error for a package that is a stack."""
    return CannotRollOut(f"{package} is a stack. Roll out the packages of its members.")


def wrong_state(version: str, state: str) -> CannotRollOut:
    """Return the error for a version that is neither checked nor listed."""
    return CannotRollOut(f"{version} is {state}. Only a version that is checked or listed can be rolled out.")


def offered_to_nobody(version: str) -> CannotRollOut:
    """Return the error for a version that is not the newest and that no release channel points to."""
    detail = f"{version} is not the newest stable version, and no channel points to it, so nobody would be offered it."
    return CannotRollOut(detail)


def in_progress(version: str) -> RolloutInProgress:
    """Return the error with the version that is being rolled out."""
    return RolloutInProgress(f"{version} is being rolled out. Stop that rollout, or wait for it to finish.")


def has_ended(state: str) -> RolloutEnded:
    """Return the error with the state of the rollout."""
    return RolloutEnded(f"The rollout is {state}.")
