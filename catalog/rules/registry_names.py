"""Which tags of a registry are versions, and what the packages at its paths are called."""

from __future__ import annotations

import hashlib
import re
from collections import Counter
from collections.abc import Collection, Mapping

from catalog.rules import versions

MAX_NAME = 53
_TAG = re.compile(r"\w[\w.-]{0,127}", re.ASCII)
_PATH = re.compile(r"[a-z0-9][a-z0-9._-]*(/[a-z0-9][a-z0-9._-]*)*")


def is_path(text: str) -> bool:
    """Return whether the text can be the path of a chart in a registry."""
    return len(text) <= 255 and _PATH.fullmatch(text) is not None


def versions_of(tags: Collection[str]) -> dict[str, str]:
    """Return the tag of each version, the newest first and pre-releases last. A tag has `_` for `+`.

    `1.2` is an alias where there is a `1.2.3`, and a number alone is an alias, a build number or a commit.
    """
    found = {tag.replace("_", "+"): tag for tag in tags if _TAG.fullmatch(tag) and "." in tag}
    found = {version: tag for version, tag in found.items() if versions.is_version(version)}
    aliases = {".".join(version.split(".")[:2]) for version in found if version.count(".") > 1}
    newest_first = sorted(set(found) - aliases, key=lambda v: (versions.is_stable(v), versions.key(v), v), reverse=True)
    return {version: found[version] for version in newest_first}


def assign(paths: Collection[str], root: str, assigned: Mapping[str, str]) -> dict[str, str]:
    """Return `assigned` ({package name: path}) with a name for each new path below `root`.

    A name stays with its path for good, or one team's chart would become the upgrade of another's. It follows its
    chart only when the repository's address has changed. A new path is named by its last part if no other has that,
    else by as many parts as tell them apart: billing-api and search-api.
    """
    names, named = dict(assigned), set(assigned.values())
    moved = {name: path for name, path in names.items() if not f"{path}/".startswith(f"{root}/".lstrip("/"))}
    new = []
    for path in sorted(set(paths) - named, key=lambda path: (-path.count("/"), path)):
        below = path.removeprefix(root).strip("/") or path.rpartition("/")[2]
        if name := next((name for name, old in moved.items() if f"/{old}".endswith(f"/{below}")), ""):
            names[name] = path
            del moved[name]
        else:
            new.append(path)
    uses = Counter(name for path in new for name in set(_candidates(path)))
    for path in new:
        free = (name for name in _candidates(path) if uses[name] == 1 and name not in names)
        digest = hashlib.sha256(path.encode()).hexdigest()[:8]
        names[next(free, f"{_candidates(path)[0][: MAX_NAME - 9]}-{digest}")] = path
    return names


def _candidates(path: str) -> list[str]:
    parts = [re.sub(r"[^a-z0-9]+", "-", part) for part in path.split("/")]
    return ["-".join(parts[-count:])[-MAX_NAME:].strip("-") for count in range(1, len(parts) + 1)]
