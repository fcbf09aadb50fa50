"""Chart archives: the paths of their files as Helm reads them, and packing that depends on nothing but the files."""

from __future__ import annotations

import gzip
import io
import posixpath
import tarfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Literal


def path_in_chart(name: str) -> str:
    """Return a tar entry's path below the top folder, whatever that is called. Helm 2 on Windows wrote backslashes."""
    return posixpath.normpath(name.partition("\\" if "\\" in name else "/")[2].replace("\\", "/"))


def files_of(chart: Path | io.BytesIO) -> Iterator[tuple[str, bytes]]:
    """Yield the path and the content of each file in a trusted archive, such as one that was scanned."""
    with gzip.open(chart) as unpacked, tarfile.open(fileobj=unpacked, mode="r:") as archive:
        for entry in archive:
            if entry.isfile() and (file := archive.extractfile(entry)):
                yield path_in_chart(entry.name), file.read()


def pack(name: str, files: Mapping[str, bytes]) -> bytes:
    """Return the .tgz of a chart: files in order, no times, no owners, so the same files give the same digest."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as writer:
        for path in sorted(files, key=lambda path: (path != "Chart.yaml", path)):
            entry = tarfile.TarInfo(f"{name}/{path}")
            entry.size = len(files[path])
            entry.mode = 0o644
            writer.format = _format_for(entry)
            writer.addfile(entry, io.BytesIO(files[path]))
    packed = io.BytesIO()
    with gzip.GzipFile(filename="", mode="wb", fileobj=packed, mtime=0, compresslevel=9) as writer_gz:
        writer_gz.write(buffer.getvalue())
    return packed.getvalue()


def _format_for(entry: tarfile.TarInfo) -> Literal[0, 2]:
    """Return USTAR, on which the digests of published charts depend, unless the name is too long for it."""
    try:
        entry.tobuf(tarfile.USTAR_FORMAT)
    except ValueError:
        return tarfile.PAX_FORMAT
    return tarfile.USTAR_FORMAT
