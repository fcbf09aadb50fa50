"""The versions of charts and their order: semantic versions, read as leniently as Helm reads them."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import lru_cache

from semver import Version

MAX_LENGTH = 60
MAX_NUMBER = 2**64 - 1  # Helm's
OLDEST = Version(0, 0, 0, "0")
_NUMBERS = re.compile(r"\Av?([0-9]+(?:\.[0-9]+)*)")


@lru_cache(maxsize=256)
def parse(text: str) -> Version | None:
    """Return the version, or None. Like Helm, accept a leading v, leading zeros and missing parts: v1.2, 2026.01.05."""
    if len(text) > MAX_LENGTH:
        return None
    plain = _NUMBERS.sub(lambda found: ".".join(str(int(part)) for part in found[1].split(".")), text)
    try:
        version = Version.parse(plain, optional_minor_and_patch=True)
    except ValueError:
        return None
    return version if max(version.major, version.minor, version.patch) <= MAX_NUMBER else None


def is_version(text: str) -> bool:
    """Return whether the text is a version."""
    return parse(text) is not None


def is_exact(text: str) -> bool:
    """Return whether the text is a version written in full. In a registry, the tags 1 and 1.2 are aliases."""
    return is_version(text) and Version.is_valid(text.removeprefix("v"))


def is_stable(text: str) -> bool:
    """Return whether the version is not a pre-release."""
    version = parse(text)
    return version is not None and version.prerelease is None


def key(text: str) -> Version:
    """Return the sort key of a version, oldest first; build metadata is ignored."""
    return parse(text) or OLDEST


def newest(texts: Iterable[str]) -> str | None:
    """Return the newest stable version, else the newest pre-release, else None; the last one wins a tie."""
    ordered = sorted(texts, key=key)
    stable = [text for text in ordered if is_stable(text)]
    found = stable or ordered
    return found[-1] if found else None
