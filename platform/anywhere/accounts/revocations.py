"""Tells a user's open connections to check their access again. A lost message only delays that check."""

from __future__ import annotations

from typing import Any
from uuid import UUID

from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models.signals import post_delete, post_save
from django.dispatch import receiver

from anywhere.accounts.models import ApiToken, Membership, Organization, User
from anywhere.lib import redis_client


def channel(user_id: UUID | str) -> str:
    """Return the channel on which changes of a user's access are announced."""
    return f"aw:access:{user_id}"


def announce(*user_ids: UUID | str) -> None:
    """Announce, once the transaction commits, that these users may have lost access.

    Saving or deleting a row does so by itself; `QuerySet.update` does not.
    """
    transaction.on_commit(lambda: all(redis_client.publish(channel(id_), {}) for id_ in user_ids))


@receiver(post_delete, sender=ApiToken)
@receiver([post_save, post_delete], sender=Membership)
def _on_grant(instance: ApiToken | Membership, created: bool = False, **_: Any) -> None:
    if not created:
        announce(instance.user_id)


@receiver(post_save, sender=User)
def _on_user(instance: User, created: bool, **_: Any) -> None:
    if not created:
        announce(instance.pk)


@receiver(post_save, sender=Organization)
def _on_organization(instance: Organization, created: bool, **_: Any) -> None:
    if not created:
        announce(*instance.memberships.values_list("user", flat=True))


@receiver(post_delete, sender=Session)
def _on_session(instance: Session, **_: Any) -> None:
    if user_id := instance.get_decoded().get(SESSION_KEY):
        announce(user_id)
