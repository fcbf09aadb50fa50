"""The disk of the data folder, as this web process sees it."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class DiskSpace:
    """A folder and the sizes of its disk in bytes; `free` is what the portal may still write."""

    path: str
    size: int
    used: int
    free: int


def disk_of(folder: Path) -> DiskSpace:
    """Return the disk that holds the folder."""
    found = shutil.disk_usage(folder)
    return DiskSpace(str(folder), found.used + found.free, found.used, found.free)
