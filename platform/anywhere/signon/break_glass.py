"""The administrator whose password keeps working while the portal requires single sign-on."""

from __future__ import annotations

from typing import Any

from django.db.models.signals import pre_save
from django.dispatch import receiver

from anywhere.accounts.models import User
from anywhere.signon import errors, selectors


def can_break_glass(user: User | None) -> bool:
    """Return whether the person could administer the portal without its provider."""
    return user is not None and user.is_active and user.is_staff and user.has_usable_password()


@receiver(pre_save, sender=User)
def _keep_break_glass(instance: User, update_fields: frozenset[str] | None, **_: Any) -> None:
    if {"is_active", "is_staff"} & set(update_fields or ()) and not can_break_glass(instance):
        provider = selectors.required_provider()
        if provider and provider.break_glass_id == instance.pk:
            command = "anywhere authentication require --portal --break-glass EMAIL"
            raise errors.WouldLockOut(f"This is the break-glass administrator. Name another first: {command}")
