"""Looks up a policy by id and checks access to it."""

from __future__ import annotations

from typing import Any

from anywhere.accounts import access
from anywhere.accounts.models import User
from services.policies import selectors
from services.policies.models import Policy


def get_policy(user: User | None, id: Any, *, to: access.To = "view") -> Policy:
    """Return the policy when the person's role in its service's organization allows `to`."""
    rows = selectors.known().select_related("service__organization")
    return access.get_row(rows, user, id, to=to, through="service__organization")
