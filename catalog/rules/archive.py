"""Safety scan of a chart archive before any other use.

It gives the files that Helm loads. What unpacks dangerously, or differently by different programs, rejects the archive.
"""

from __future__ import annotations

import codecs
import io
import re
import tarfile
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from anywhere.lib import text_files
from anywhere.lib.chart_archive import path_in_chart
from catalog.rules.faults import ArchiveRefused

MAX_PACKED = 16 * 1024 * 1024
MAX_UNPACKED = 100 * 1024 * 1024
MAX_FILE = 5 * 1024 * 1024
MAX_ENTRIES = 5_000
MAX_RATIO = 200
MAX_LEVELS = 3
MAX_PATH = 1024
MAX_RECORDS = 100  # of a PAX header
REQUIRED_VALUES = "ci/required-values.yaml"  # example values that the chart needs in order to render
EXAMPLE_VALUES = re.compile(r"ci/[^/]*values\.yaml")  # where charts keep values for their tests
REPACK = "Pack the chart with `helm package`."
_CONTROL = re.compile(r"[\x00-\x1f\x7f]")
_PAX_RECORD = re.compile(rb"(\d{1,9}) [^=]+=")
_LONG_NUMBER = re.compile(rb"(?<!\d)\d{100}")
_PACKED_SUBCHART = re.compile(r"(charts/[^/_.][^/]*/)*charts/[^/_.][^/]*\.tgz")  # Helm skips _name and .name


@dataclass
class ChartFiles:
    """A chart's files, by path relative to its folder; packed subcharts are scanned but not extracted."""

    name: str
    files: dict[str, bytes] = field(default_factory=dict, repr=False)

    def text(self, path: str) -> str:
        """Return a file as text with LF line ends, or "" when it is not there."""
        data = self.files.get(path, b"")
        try:
            text = text_files.decode(data)
        except text_files.NotText:
            text = data.decode("utf-8", errors="replace")
        return text_files.with_line_feeds(text).replace("\x00", "")


@dataclass
class _Budget:
    bytes: int = MAX_UNPACKED
    entries: int = MAX_ENTRIES

    def take(self, size: int) -> None:
        self.bytes -= size
        self.entries -= 1
        if self.bytes < 0:
            raise ArchiveRefused("archive.too_large", "Unpacked it is larger than 100 MiB.")
        if self.entries < 0:
            raise ArchiveRefused("archive.too_many_files", f"It has more than {MAX_ENTRIES} files.")


class CheckedEntry(tarfile.TarInfo):
    """Checks a PAX header before Python reads it, which takes quadratic time for an odd one (CVE-2024-6232)."""

    def _proc_member(self, reader: Any) -> Any:
        if self.type in (tarfile.XHDTYPE, tarfile.XGLTYPE, tarfile.SOLARIS_XHDTYPE):
            start = reader.fileobj.tell()
            records = reader.fileobj.read(self.size + -self.size % tarfile.BLOCKSIZE).rstrip(b"\0")
            reader.fileobj.seek(start)
            if not _are_plain(records) or len(reader.pax_headers) > MAX_RECORDS:
                raise ArchiveRefused("archive.header", f"It has a malformed or oversized PAX header. {REPACK}")
        return super()._proc_member(reader)  # type: ignore[misc]  # tarfile's hook for subclasses


def _are_plain(records: bytes) -> bool:
    """Return whether PAX records are few, have the lengths that they state, and hold no endless number."""
    start = 0
    for _ in range(MAX_RECORDS):
        if (found := _PAX_RECORD.match(records, start)) is None:
            break
        start += int(found[1])
        if start <= found.end() or records[start - 1 : start] != b"\n":
            return False
    return start == len(records) and not _LONG_NUMBER.search(records)


def scan(data: bytes) -> ChartFiles:
    """Return the chart's files; raise ArchiveRefused if the archive contains anything that a plain chart would not."""
    if len(data) > MAX_PACKED:
        raise ArchiveRefused("archive.too_large", "The archive is larger than 16 MiB.")
    return _scan(data, _Budget(), 1)


def _scan(data: bytes, budget: _Budget, level: int) -> ChartFiles:
    if level > MAX_LEVELS:
        raise ArchiveRefused("archive.nested", f"Charts are nested more than {MAX_LEVELS} levels deep.")
    tar = _unpack(data, budget.bytes)
    archive = ChartFiles("")
    try:
        with tarfile.open(fileobj=io.BytesIO(tar), mode="r:", tarinfo=CheckedEntry) as reader:
            for member in reader:
                budget.take(member.size)
                if member.isdir():
                    continue
                _check_headers(member, reader.pax_headers)
                path, opened = _path(member, archive), reader.extractfile(member)
                content = opened.read().removeprefix(codecs.BOM_UTF8) if opened else b""
                if archive.files.setdefault(path, content) != content:
                    raise ArchiveRefused("archive.duplicate", f"{path[:80]!r} appears twice, with different content.")
    except (tarfile.TarError, EOFError, UnicodeError, ValueError, OverflowError, IndexError, RecursionError) as exc:
        if isinstance(exc, ArchiveRefused):
            raise
        raise ArchiveRefused("archive.broken", "It is not a tar archive that can be read.") from None
    if "Chart.yaml" not in archive.files:
        raise ArchiveRefused("archive.no_chart", "There is no Chart.yaml in its top folder.")
    for path, content in list(archive.files.items()):
        if _PACKED_SUBCHART.fullmatch(path):
            _scan(content, budget, level + 1)
    return archive


def _unpack(data: bytes, limit: int) -> bytes:
    reader = zlib.decompressobj(wbits=31)
    try:
        tar = reader.decompress(data, limit + 1)
    except zlib.error:
        raise ArchiveRefused("archive.broken", "It is not a gzip file.") from None
    if len(tar) > limit:
        raise ArchiveRefused("archive.too_large", "Unpacked it is larger than 100 MiB.")
    if len(tar) > 1024 * 1024 and len(tar) > MAX_RATIO * len(data):
        raise ArchiveRefused("archive.bomb", f"It unpacks to more than {MAX_RATIO} times its size.")
    if not reader.eof:
        raise ArchiveRefused("archive.broken", "It is truncated.")
    if reader.unused_data.strip(b"\0"):  # bsdtar pads what it writes to a pipe
        raise ArchiveRefused("archive.trailing_data", f"It has data after its first gzip stream. {REPACK}")
    return tar


def _check_headers(member: tarfile.TarInfo, global_headers: Mapping[str, str]) -> None:
    """Refuse the PAX headers that Helm and Python read differently; extended attributes and the like are ignored."""
    if {"path", "size"} & set(global_headers) or any(key.startswith("GNU.sparse.") for key in member.pax_headers):
        raise ArchiveRefused("archive.header", f"{member.name[:80]!r} is sparse, or has a global name. {REPACK}")


def _path(member: tarfile.TarInfo, archive: ChartFiles) -> str:
    """Validate a tar entry and return its path relative to the chart's folder."""
    name = member.name
    shown = repr(name[:80])
    if not member.isreg() or member.issparse():
        raise ArchiveRefused("archive.link", f"{shown} is a link or another special file. {REPACK}")
    parts, path = re.split(r"[/\\]", name), path_in_chart(name)
    if len(name) > MAX_PATH or _CONTROL.search(name) or ".." in parts or not parts[0] or path.startswith("/"):
        raise ArchiveRefused("archive.path", f"The path {shown} is not allowed.")
    if member.mode & 0o7000:
        raise ArchiveRefused("archive.mode", f"{shown} has a setuid, setgid or sticky bit. {REPACK}")
    if member.size > MAX_FILE:
        raise ArchiveRefused("archive.file_too_large", f"{shown} is larger than 5 MiB.")
    archive.name = archive.name or parts[0]
    if parts[0] != archive.name or path == ".":
        raise ArchiveRefused("archive.path", f"{shown} is outside of the chart's folder. {REPACK}")
    return path
