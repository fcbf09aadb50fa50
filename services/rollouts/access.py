"""Looks up a rollout by id and checks access to it."""

from __future__ import annotations

from typing import Any

from anywhere.accounts import access
from anywhere.accounts.models import User
from services.rollouts import selectors
from services.rollouts.models import Rollout


def get_rollout(user: User | None, id: Any, *, to: access.To = "view") -> Rollout:
    """Return the rollout when the person's role in the organization that publishes the package allows `to`."""
    return access.get_row(selectors.rollouts(), user, id, to=to, through="package__provider__organization")
