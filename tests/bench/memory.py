"""The memory of a process, from /proc. `getrusage` does not serve: a child starts with its parent's peak."""

from __future__ import annotations

from pathlib import Path


def peak_mib(pid: int | str = "self") -> float:
    """Return the highest resident memory since the process started its program."""
    return _read(pid, "VmHWM")


def resident_mib(pid: int | str = "self") -> float:
    """Return the current resident memory."""
    return _read(pid, "VmRSS")


def _read(pid: int | str, field: str) -> float:
    return int(Path(f"/proc/{pid}/status").read_text().split(f"{field}:")[1].split()[0]) / 1024
