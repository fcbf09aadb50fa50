"""Private directories for Helm's files. They are always removed, including those left by dead processes."""

from __future__ import annotations

import os
import re
import shutil
import tempfile
import threading
from pathlib import Path

import psutil

_NAME = re.compile(r"helm-(\d+)-(\d+)-")
_swept: set[tuple[int, str]] = set()
_lock = threading.Lock()


def _started(pid: int) -> str | None:
    """Return the start time of a process in clock ticks since boot (0 without /proc), or None when there is none."""
    try:
        stat = Path(f"/proc/{pid}/stat").read_text(encoding="utf-8", errors="replace")
    except OSError:
        return "0" if psutil.pid_exists(pid) else None
    return stat.rsplit(")", 1)[1].split()[19]


def make(root: Path) -> Path:
    """Create and return a directory of mode 0700 under the root; a process's first call also runs `sweep`."""
    root.mkdir(parents=True, exist_ok=True, mode=0o700)
    os.chmod(root, 0o700)
    pid = os.getpid()
    with _lock:
        if (pid, str(root)) not in _swept:
            _swept.add((pid, str(root)))
            sweep(root)
    return Path(tempfile.mkdtemp(prefix=f"helm-{pid}-{_started(pid) or 0}-", dir=root))


def sweep(root: Path) -> int:
    """Remove the directories of dead processes and return their number."""
    removed = 0
    for path in root.iterdir() if root.is_dir() else ():
        found = _NAME.match(path.name)
        if found and _started(int(found[1])) != found[2]:
            remove(path)
            removed += 1
    return removed


def remove(path: Path) -> None:
    """Remove a directory if it exists."""
    shutil.rmtree(path, ignore_errors=True)


def write_private(path: Path, data: bytes) -> None:
    """Write the data to a new file of mode 0600."""
    handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL | getattr(os, "O_NOFOLLOW", 0), 0o600)
    with os.fdopen(handle, "wb") as file:
        file.write(data)
