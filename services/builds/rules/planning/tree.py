"""The files of a source as a plan sees them: all paths, and the content of the few that say how it is built."""

from __future__ import annotations

import gzip
import io
import json
import re
import tarfile
import tomllib
import zlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from itertools import accumulate
from posixpath import basename, normpath
from typing import Any

from anywhere.kubernetes.objects import Raw
from anywhere.lib import helm_yaml, text_files
from catalog.rules.archive import CheckedEntry
from catalog.rules.faults import ArchiveRefused

FILE_BYTES, READ_BYTES, UNPACKED_BYTES = 256 << 10, 2 << 20, 128 << 20
MOST_FILES, MOST_PATHS, PATH_CHARACTERS = 200, 200_000, 10_000_000
_LOCK_BYTES = 100  # of pnpm-lock.yaml, which is large and has its format in the first line; source.sh cuts it too
_READ = (
    r"Procfile|(app|railway|package)\.json|(render|pnpm-workspace|(docker-)?compose)\.ya?ml|(railway|pyproject)\.toml|Dockerfile[^/]*"
    r"|\.(python-version|node-version|nvmrc|tool-versions)|runtime\.txt|requirements([^/]*|/[^/]*)\.txt|Pipfile|go\.mod"
    r"|pom\.xml|build\.gradle(\.kts)?|Gemfile(\.lock)?|\.ruby-version|system\.properties|schema\.prisma|config\.ya?ml|next\.config\.m?[jt]s"
    r"|settings/(base|common)\.py|\.?mise\.toml|pnpm-lock\.yaml|\.env\.(example|sample|template)|[a-z_-]*(build|start)\.sh"
    r"|(main|app|server|index|api|application|run|wsgi|asgi|streamlit_app|Home|settings|__init__)\.(py|[cm]?[jt]s|go)"
)


class BadSource(Exception):
    """The source cannot be built as it is; the message says what to change."""


class NotRead(Exception):
    """The portal cannot get at the files; the message says why."""


def read_pattern(folder: str, dockerfile: str) -> str:
    """Return a regular expression, also for `grep -E`, of the paths whose content a plan may need."""
    inside = f"{folder.strip('/')}/".lstrip("/").replace(".", r"\.")
    return rf"^({inside}([^/]+/){{0,2}}({_READ})|{inside}{dockerfile.replace('.', '[.]')}|{_READ})$"


def chosen(paths: Iterable[str], pattern: str) -> list[str]:
    """Return the paths to read: those nearest to the top, up to the limit."""
    return sorted(filter(re.compile(pattern).match, paths), key=_by_depth)[:MOST_FILES]


def _by_depth(path: str) -> tuple[int, str]:
    return path.count("/"), path


@dataclass(frozen=True)
class SourceTree:
    """A source, seen from `folder`. A reader raises BadSource for a broken file; a missing one is empty."""

    paths: frozenset[str]
    contents: Mapping[str, bytes]
    folder: str = ""

    def at(self, folder: str) -> SourceTree:
        """Return the source as seen from one of its folders."""
        return replace(self, folder="" if (clean := normpath(folder)) == "." else clean)

    def path(self, name: str) -> str:
        """Return the path of a file from the top of the source."""
        return f"{self.folder}/{name}".lstrip("/")

    def first(self, *names: str) -> str:
        """Return the first of these files that exists, else ""."""
        return next((name for name in names if self.path(name) in self.paths), "")

    def find(self, pattern: str) -> list[str]:
        """Return the files whose names match, those nearest to the top first."""
        start, matches = self.path(""), re.compile(pattern).fullmatch
        names = (path[len(start) :] for path in self.paths if path.startswith(start))
        return sorted(filter(matches, names), key=_by_depth)

    def text(self, name: str) -> str:
        """Return a file's text, with line feeds. Bytes of a code page are replaced, since comments have them."""
        content = self.contents.get(self.path(name), b"")
        try:
            text = text_files.decode(content)
        except text_files.NotText:
            text = content.decode(errors="replace")
        return text.replace("\r\n", "\n").replace("\x00", "")

    def data(self, name: str) -> Raw:
        """Return the mapping in a file of JSON, YAML or TOML."""
        text, path = self.text(name), self.path(name)
        if name == "package.json" and path in self.paths and path not in self.contents:
            raise BadSource(f"{path} is not read: it is a link, or has more than {FILE_BYTES >> 10} KiB.")
        try:
            found = _parse(name, text) if text.strip() else {}
        except json.JSONDecodeError as error:
            raise BadSource(f"Line {error.lineno} of {path} is not valid JSON: {error.msg}.") from None
        except helm_yaml.BadYaml as error:
            raise BadSource(f"{path} is not valid YAML. {error}") from None
        except (ValueError, RecursionError) as error:
            raise BadSource(f"{path} cannot be read: {str(error)[:200]}.") from None
        return found if isinstance(found, Mapping) else {}


def _parse(name: str, text: str) -> Any:
    if name.endswith(".json"):
        return json.loads(text)
    return helm_yaml.load(text, warnings=[]) if name.endswith((".yml", ".yaml")) else tomllib.loads(text)


def of_files(paths: Iterable[str], contents: Mapping[str, bytes]) -> SourceTree:
    """Return a source with these contents, in their order, as far as the limits allow."""
    beginnings = {path: contents[path][:_LOCK_BYTES] for path in contents if basename(path) == "pnpm-lock.yaml"}
    small = {path: content for path, content in {**contents, **beginnings}.items() if len(content) <= FILE_BYTES}
    totals = zip(small, accumulate(map(len, small.values())), strict=True)
    return SourceTree(frozenset(paths), {path: small[path] for path, total in totals if total <= READ_BYTES})


def of_archive(archive: bytes, pattern: str) -> SourceTree:
    """Return the files of a .tar.gz archive, which is never written to a disk."""
    places: dict[str, slice | None] = {}
    try:
        with gzip.GzipFile(fileobj=io.BytesIO(archive)) as packed:
            plain, characters = packed.read(UNPACKED_BYTES + 1), 0
        if len(plain) > UNPACKED_BYTES:
            raise NotRead(f"Unpacked, it has more than {UNPACKED_BYTES >> 20} MiB.")
        with tarfile.open(fileobj=io.BytesIO(plain), mode="r:", tarinfo=CheckedEntry) as files:
            for count, entry in enumerate(iter(files.next, None)):
                files.members.clear()  # type: ignore[attr-defined]  # it would keep every entry with its headers
                characters += len(entry.name)
                if count == MOST_PATHS or characters > PATH_CHARACTERS:
                    raise NotRead("It has too many files.")
                if not entry.isdir():
                    end = entry.offset_data + min(entry.size, FILE_BYTES + 1)
                    places[normpath(entry.name)] = slice(entry.offset_data, end) if entry.isreg() else None
    except OSError, EOFError, ValueError, RecursionError, tarfile.TarError, zlib.error, ArchiveRefused:
        raise BadSource("The upload is not a complete .tar.gz archive.") from None
    return of_files(places, {path: plain[place] for path in chosen(places, pattern) if (place := places[path])})
