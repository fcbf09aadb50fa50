"""The chart cache: published archives as files named by their digest, checked each time they are used."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from uuid import uuid4

from django.conf import settings

from catalog import errors
from catalog.models import Archive
from catalog.rules.packing import digest


def path_of(name: str) -> Path:
    """Return the cache path for a digest, whether or not the file exists."""
    return Path(settings.CHART_CACHE) / f"{name}.tgz"


def store(data: bytes) -> str:
    """Store an archive in the database and return its digest."""
    name = digest(data)
    Archive.objects.get_or_create(digest=name, defaults={"data": data})
    return name


def fetch(name: str) -> Path:
    """Return the verified cache file for a digest; restore a missing or corrupt file from the database.

    Raises ChartDamaged when the database does not have these bytes.
    """
    path = path_of(name)
    if path.is_file() and digest(path.read_bytes()) == name:
        return path
    data = Archive.objects.filter(digest=name).values_list("data", flat=True).first()
    if data is None or digest(bytes(data)) != name:
        raise errors.chart_damaged()
    _write(path, bytes(data))
    return path


@contextmanager
def temporary_file(data: bytes) -> Iterator[Path]:
    """Yield a temporary file with an unpublished archive."""
    path = path_of(f"{digest(data)}-{uuid4().hex}")  # another worker may render the same archive
    _write(path, data)
    try:
        yield path
    finally:
        path.unlink(missing_ok=True)


def _write(path: Path, data: bytes) -> None:
    """Write the file atomically."""
    path.parent.mkdir(parents=True, exist_ok=True)
    handle, temporary = tempfile.mkstemp(dir=path.parent, prefix=".", suffix=".part")
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(data)
        os.chmod(temporary, 0o644)
        os.replace(temporary, path)
    except BaseException:
        Path(temporary).unlink(missing_ok=True)
        raise
