"""`manage.py reseal_secrets`: re-encrypts stored secrets with the newest key, so that older keys can be removed."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.core.management.base import BaseCommand, CommandError
from django.db import models

from anywhere.lib.encryption import CannotDecrypt, Sealed, has_newest_key, reseal


def sealed_columns() -> Iterator[tuple[type[models.Model], Sealed]]:
    """Yield every model with each of its sealed columns."""
    for model in apps.get_models():
        for value in vars(model).values():
            if isinstance(value, Sealed):
                yield model, value


def reseal_all(model: type[models.Model], sealed: Sealed) -> tuple[int, int]:
    """Re-encrypt a column; return (number of values re-encrypted, number that still need an older key)."""
    done = left = 0
    rows = model._default_manager.exclude(**{sealed.column: None}).only("pk", sealed.column)
    for row in rows.iterator(chunk_size=200):
        if has_newest_key(bytes(getattr(row, sealed.column))):
            continue
        try:
            is_done = reseal(row, sealed)
        except CannotDecrypt:
            is_done = False
        done, left = done + is_done, left + (not is_done)
    return done, left


class Command(BaseCommand):
    """Prints how many values were re-encrypted; exits with status 1 if any still needs an older key."""

    help = "Re-encrypt all stored secrets with the first key of ANYWHERE_FIELD_KEYS. Safe to repeat."

    def handle(self, *args: Any, **options: Any) -> None:
        """Reseal the secrets; CommandError when a value still needs an older key."""
        counts = [reseal_all(model, sealed) for model, sealed in sealed_columns()]
        done, left = sum(count for count, _ in counts), sum(count for _, count in counts)
        self.stdout.write(f"{done} re-encrypted with the newest key.")
        if left:
            raise CommandError(
                f"{left} still need an older key: keep it, and run this again. A value that changed meanwhile is "
                "re-encrypted then; one whose key is lost cannot be."
            )
