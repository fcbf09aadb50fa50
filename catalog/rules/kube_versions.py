"""Which versions of Kubernetes the `kubeVersion` of a chart allows."""

from __future__ import annotations

import re

from catalog.rules.ranges import is_in_range

LONGEST = 200  # characters of a constraint that is parsed
_PRE_RELEASE = re.compile(r"(?<=[\dx*])[-+][0-9A-Za-z.-]+")
_HYPHEN_RANGE = re.compile(r"(\S+)\s+-\s+(\S+)")
_WILDCARDS = re.compile(r"(\.[xX*])+")
_NAMED = re.compile(r"(?<![\d.])1\.(\d{1,3})(?:\.(\d{1,4}))?")


def is_allowed(version: str, constraint: str) -> bool:
    """Return whether a constraint allows the version; True if it cannot be parsed, leaving the decision to Helm."""
    if len(constraint) > LONGEST:
        return True
    plain = _HYPHEN_RANGE.sub(r">=\1 <=\2", _WILDCARDS.sub("", _PRE_RELEASE.sub("", constraint)))
    try:
        return is_in_range(version.removeprefix("v"), plain or "*")
    except ValueError:
        return True


def nearest_allowed(version: str, constraint: str) -> str:
    """Return the version if the constraint allows it, else the nearest that it allows; the version if there is none."""
    if is_allowed(version, constraint):
        return version
    bounds = {(int(minor), int(patch or 0)) for minor, patch in _NAMED.findall(constraint)}
    around = {
        one for minor, patch in bounds for one in ((minor - 1, 0), (minor, 0), (minor, patch), (minor, patch + 1))
    } | {(minor + 1, 0) for minor, _ in bounds}
    own = int(version.split(".")[1])
    ordered = (f"v1.{minor}.{patch}" for minor, patch in sorted(around, key=lambda one: (abs(one[0] - own), one)))
    return next((one for one in ordered if is_allowed(one, constraint)), version)
