"""Which services a stage reaches. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from uuid import UUID


def rank(rollout: UUID, service: UUID) -> bytes:
    """Return a service's sort key in a rollout: stable within the rollout, and different in each rollout."""
    return hashlib.sha256(rollout.bytes + service.bytes).digest()


def size(total: int, percent: int) -> int:
    """Return `percent` of `total`, rounded up, so that the first stage has at least one service."""
    return -(-total * percent // 100)


def chosen(rollout: UUID, services: Iterable[UUID], percent: int) -> list[UUID]:
    """Return the services of a stage. A larger share includes all services of a smaller share."""
    ordered = sorted(services, key=lambda service: rank(rollout, service))
    return ordered[: size(len(ordered), percent)]
