"""The environments to which members can be limited. The app that has them is above this one, and plugs in here."""

from __future__ import annotations

from collections.abc import Callable
from uuid import UUID

from anywhere.accounts import errors
from anywhere.accounts.limits import Place

# Each gives an organization's (cluster id, namespace) by "project/environment".
SOURCES: list[Callable[[UUID], dict[str, tuple[UUID, str]]]] = []


def _of_organization(organization: UUID) -> dict[str, Place]:
    return {name: Place(*place) for source in SOURCES for name, place in source(organization).items()}


def place_of(organization: UUID, environment: str | None) -> Place | None:
    """Return the place of an environment, None without one; raise InvalidRequest for an unknown one."""
    if not environment:
        return None
    places = _of_organization(organization)
    if environment not in places:
        raise errors.unknown_environment(environment)
    return places[environment]


def name_of(organization: UUID, place: Place) -> str | None:
    """Return "project/environment", or None if no environment has this place any more."""
    return next((name for name, other in _of_organization(organization).items() if other == place), None)
