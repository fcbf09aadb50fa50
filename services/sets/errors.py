"""Errors of sets."""

from __future__ import annotations

from collections.abc import Iterable

from anywhere.lib.errors import ConflictFault, UserFault


class InvalidDocument(UserFault):
    """A file is malformed or ambiguous, or names something that does not exist. Nothing was changed."""

    code = "set.invalid"
    http_status = 422
    title = "The files cannot be applied"


class InAnotherSet(ConflictFault):
    """A service or stack belongs to one set at a time."""

    code = "set.conflict"
    title = "Another set manages this"


class SetPlanOutdated(ConflictFault):
    """A step would do something else than was approved. Apply the files again."""

    code = "set.outdated"
    title = "This is no longer the approved plan"


def in_another_set(name: str, other: str) -> InAnotherSet:
    """Return the error with both ways on."""
    ways = f"Apply it with --name {other}, or move it to this set with --take-over."
    return InAnotherSet.of_field("name", f"{name} belongs to the set {other}. {ways}")


def domain_of_suspended(host: str, name: str) -> InvalidDocument:
    """Return the error for a domain whose service cannot give it up now."""
    return InvalidDocument(f"{host} still leads to {name}, which is suspended. Resume or uninstall {name} first.")


def unknown(path: str, noun: str, known: Iterable[str]) -> InvalidDocument:
    """Return the error for a name that is not among the known ones."""
    return InvalidDocument.of_field(path, f"There is no such {noun}. Choose from: {', '.join(known) or 'none'}.")


def ambiguous(path: str, candidates: Iterable[str]) -> InvalidDocument:
    """Return the error for a name that fits several things."""
    return InvalidDocument.of_field(path, f"This is ambiguous. Write one of: {', '.join(candidates)}.")


def literal_secret(path: str) -> InvalidDocument:
    """Return the error for a secret in a file, without the secret."""
    ways = "Write {$env: NAME} to take it from a variable, or {$secret: true} to keep the stored one."
    return InvalidDocument.of_field(path, f"A secret must not be in a file. {ways}")


def no_stored_secret(path: str) -> InvalidDocument:
    """Return the error for a mask that stands for nothing."""
    return InvalidDocument.of_field(path, "There is no stored secret to keep. Write {$env: NAME}.")


def fixed(path: str, name: str, present: str) -> InvalidDocument:
    """Return the error for something that only an install can choose."""
    return InvalidDocument.of_field(path, f"This cannot be changed: {name} has {present}. Keep it, or use a new name.")
