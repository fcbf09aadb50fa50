"""Errors of a recovery."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault


class NotRecovered(ConflictFault):
    """The backups of a lost portal cannot be recovered; the detail says why."""

    code = "backup.not_recovered"
    title = "The backups cannot be recovered"


def no_cluster() -> NotRecovered:
    """Return the error for an organization from which nothing reaches the bucket."""
    return NotRecovered("A job in a cluster reads the bucket. Connect a real cluster first.")


def no_records(bucket: str) -> NotRecovered:
    """Return the error for a wrong key, or a wrong bucket."""
    return NotRecovered(
        f"The bucket {bucket} has no recovery record for this key. Check the key and the bucket. "
        "The backup storage was not changed."
    )


def no_package(reference: str, version: str) -> NotRecovered:
    """Return why a service is left out."""
    return NotRecovered(
        f"The catalogue lacks {reference} {version}. Publish it or add its repository, and recover again."
    )
