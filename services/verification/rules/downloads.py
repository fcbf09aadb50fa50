"""What a cluster fetches to run a package: images, and files from PyPI and Maven Central. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from anywhere.kubernetes.objects import text_at
from catalog.rules.values import find
from services.builds.rules import runtimes
from services.builds.rules.planning import compiled, node, python, ruby
from services.core.rules.values.cluster_layer import INDEXES, scalars

_REQUIREMENT = re.compile(r"([A-Za-z0-9][\w.-]*==[\w.+!-]+)((?:[\s\\]+--hash=sha256:[0-9a-f]{64})*)")
_JAR = re.compile(r"^\S+ ([0-9a-f]{64}) (\S+)$", re.MULTILINE)
_DIGEST = re.compile(r"[0-9a-f]{64}")
_DEFAULT_SERIES = {
    "python": python.SERIES[0], "node": node.SERIES[0], "site": node.SERIES[0], "ruby": ruby.SERIES[0],
    "go": compiled.GO_SERIES, "java": compiled.JAVA_DEFAULT,
}  # fmt: skip


@dataclass(frozen=True, order=True)
class MirroredItem:
    """`kind` is image, pypi, maven or other; `source` an image, a requirement, a path in a repository, or a URL."""

    kind: str
    source: str
    sha256: tuple[str, ...] = ()
    note: str = ""


def images(values: Mapping[str, Any], versions: Sequence[str]) -> set[str]:
    """Return the images that merged values name by `repository`; one without a tag has each of the `versions`."""
    found = set()
    for path, repository in scalars(values):
        parent, _, key = path.rpartition(".")
        image = find(values, parent) if key == "repository" and parent else {}
        if repository and isinstance(repository, str) and "tag" in image:
            name = _qualified("/".join(filter(None, (text_at(image, "registry"), repository))))
            digest = f"@{image['digest']}" if image.get("digest") else ""
            found |= {f"{name}:{tag}{digest}" for tag in ([image["tag"]] if image["tag"] else versions)}
    return found


def _qualified(name: str) -> str:
    """Return an image's name with its registry, as a container runtime completes it."""
    host, slash, _ = name.partition("/")
    if slash and (host == "localhost" or {".", ":"} & set(host)):
        return name
    return f"docker.io/{name}" if slash else f"docker.io/library/{name}"


def of_builds() -> set[str]:
    """Return the images that build a source in the default version of its language."""
    of_builders = {
        image.format(_DEFAULT_SERIES.get(builder)) for builder, pair in runtimes.BUILDERS.items() for image in pair
    }
    return {runtimes.GIT, runtimes.CRANE, runtimes.GRADLE.format(compiled.JAVA_DEFAULT), *of_builders} - {""}


def files(entry: Mapping[str, Any], values: Mapping[str, Any], lists: Sequence[str]) -> Iterator[MirroredItem]:
    """Yield what an entry of `requires.downloads` fetches, given the texts of its `lists`."""
    address, text = str(find(values, entry["path"], "")), "\n".join(lists)
    if address == INDEXES["pypi_mirror"]:
        for requirement, hashes in _REQUIREMENT.findall(text):
            digests = tuple(_DIGEST.findall(hashes))
            yield MirroredItem("pypi", requirement, digests, "" if digests else entry["text"])
    elif address == INDEXES["maven_mirror"]:
        yield from (MirroredItem("maven", path, (digest,)) for digest, path in _JAR.findall(text))
    if address and (not lists or address not in INDEXES.values()):
        yield MirroredItem("other", address, note=entry["text"])
