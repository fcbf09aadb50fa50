"""Which versions a level of automatic updates reaches. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from catalog.rules import versions

ROLLOUTS, PATCH, MINOR = "rollouts", "patch", "minor"


def series(version: str, level: str) -> tuple[int, ...]:
    """Return the numbers that an update of this level keeps. Of two numbers, as in 18.6, the second is the patch."""
    number = versions.key(version)
    has_minor = level == PATCH and version.partition("+")[0].count(".") > 1
    return (number.major, number.minor) if has_minor else (number.major,)


def reaches(level: str, present: str, other: str) -> bool:
    """Return whether the other version is stable, newer, and within the level."""
    if not versions.is_version(present) or not versions.is_stable(other):
        return False
    kept, number = series(present, level), versions.key(other)
    return number > versions.key(present) and (number.major, number.minor)[: len(kept)] == kept


def candidates(level: str, present: str, offered: Iterable[str], tried: Collection[str] = ()) -> list[str]:
    """Return the newest version within the level, then the newest patch if that is another one.

    A version that was tried is left out with the earlier patches of its series, which it was meant to replace.
    """
    untried = [one for one in offered if not any(one == other or reaches(PATCH, one, other) for other in tried)]
    newest = (versions.newest(one for one in untried if reaches(reach, present, one)) for reach in (level, PATCH))
    return list(dict.fromkeys(filter(None, newest)))
