"""Safety scan of a chart archive before any other use. An entry that Helm would skip or follow rejects the archive."""

from __future__ import annotations

import io
import re
import tarfile
import zlib
from dataclasses import dataclass, field

from catalog.rules.faults import ArchiveRefused

MAX_PACKED = 16 * 1024 * 1024
MAX_UNPACKED = 100 * 1024 * 1024
MAX_FILE = 5 * 1024 * 1024
MAX_ENTRIES = 5_000
MAX_RATIO = 200
MAX_LEVELS = 3
MAX_PATH = 255
REQUIRED_VALUES = "ci/required-values.yaml"  # example values that the chart needs in order to render
EXAMPLE_VALUES = re.compile(r"ci/[^/]*values\.yaml")  # where charts keep values for their tests
_PATH = re.compile(r"^[^\x00-\x1f\x7f\\]+$")
_PAX = frozenset({"path", "mtime", "atime", "ctime", "uid", "gid", "uname", "gname", "size", "comment"})


@dataclass
class ChartFiles:
    """A chart's files, by path relative to its folder; packed subcharts are scanned but not extracted."""

    name: str
    files: dict[str, bytes] = field(default_factory=dict, repr=False)

    def text(self, path: str) -> str:
        """Return a file as text, or "" when it is not there."""
        return self.files.get(path, b"").decode("utf-8", errors="replace").replace("\x00", "")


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
    seen: dict[str, str] = {}
    try:
        with tarfile.open(fileobj=io.BytesIO(tar), mode="r:") as reader:
            for member in reader:
                path = _path(member, archive)
                budget.take(member.size)
                if member.isdir():
                    continue
                if path.casefold() in seen:
                    raise ArchiveRefused("archive.duplicate", f"{path[:80]!r} appears twice.")
                seen[path.casefold()] = path
                opened = reader.extractfile(member)
                archive.files[path] = opened.read() if opened else b""
    except (tarfile.TarError, EOFError, UnicodeError, ValueError, OverflowError) as exc:
        if isinstance(exc, ArchiveRefused):
            raise
        raise ArchiveRefused("archive.broken", "It is not a tar archive that can be read.") from None
    if "Chart.yaml" not in archive.files:
        raise ArchiveRefused("archive.no_chart", "There is no Chart.yaml in it.")
    for path, content in list(archive.files.items()):
        if re.fullmatch(r"(.*/)?charts/[^/]+\.(tgz|tar\.gz)", path):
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
    if reader.unused_data:
        raise ArchiveRefused("archive.trailing_data", "The archive has data after its end.")
    return tar


def _path(member: tarfile.TarInfo, archive: ChartFiles) -> str:
    """Validate a tar entry and return its path relative to the chart's folder."""
    name = member.name
    shown = repr(name[:80])
    if not (member.isreg() or member.isdir()) or member.issparse():
        raise ArchiveRefused("archive.link", f"{shown} is not a regular file.")
    if set(member.pax_headers) - _PAX:
        raise ArchiveRefused("archive.header", f"{shown} has headers that a chart does not need.")
    parts = name.rstrip("/").split("/")
    if len(name) > MAX_PATH or not _PATH.match(name) or any(part in ("", ".", "..") for part in parts):
        raise ArchiveRefused("archive.path", f"The path {shown} is not allowed.")
    if member.mode & 0o7000:
        raise ArchiveRefused("archive.mode", f"{shown} has a setuid, setgid or sticky bit.")
    if member.size > MAX_FILE:
        raise ArchiveRefused("archive.file_too_large", f"{shown} is larger than 5 MiB.")
    if not archive.name:
        archive.name = parts[0]
    if parts[0] != archive.name or (len(parts) == 1 and not member.isdir()):
        raise ArchiveRefused("archive.path", f"{shown} is outside of the chart's folder.")
    return "/".join(parts[1:])
