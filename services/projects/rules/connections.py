"""How the services of an environment are connected. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable


def reached[Node](roots: Iterable[Node], bound_to: Callable[[Node], Iterable[Node]]) -> list[Node]:
    """Return the roots, and then all that they are bound to, directly or not."""
    found = list(roots)
    known = set(found)
    for one in found:  # which grows meanwhile
        added = [other for other in bound_to(one) if other not in known]
        known.update(added)
        found += added
    return found


def main_secrets(name: str) -> list[str]:
    """Return the binding Secrets that a name may be, or of one of whose users it may be the Secret."""
    return [name, *(name[:place] for place, letter in enumerate(name) if letter == "-")]
