"""Reads what the jobs printed."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

_SNAPSHOT = re.compile(
    r"snapshot ([0-9A-Za-z_-]{8,64}) (\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)[.0-9]*(Z|[+-]\d\d:\d\d) ([0-9]{1,18})"
)


@dataclass(frozen=True)
class ResticSnapshot:
    """A snapshot that restic or an archive's command has listed."""

    id: str
    taken_at: datetime
    bytes: int


def snapshots(lines: Sequence[str]) -> list[ResticSnapshot]:
    """Return the snapshots that a backup listed at its end. Their times are whole seconds, as people name them."""
    listed = []
    for match in filter(None, map(_SNAPSHOT.fullmatch, lines)):
        with suppress(ValueError):
            listed.append(ResticSnapshot(match[1], datetime.fromisoformat(match[2] + match[3]), int(match[4])))
    return listed


def counted(lines: Sequence[str], unit: str) -> str:
    """Return "510 000 keys" for the number in the last line; "" when that is not a number."""
    last = lines[-1].strip() if lines else ""
    if not re.fullmatch(r"[0-9]{1,18}", last):
        return ""
    if int(last) == 1:
        unit = re.sub("ies$", "y", unit).removesuffix("s")
    return f"{int(last):,}".replace(",", " ") + f" {unit}"


def cause(lines: Sequence[str]) -> str:
    """Return the end of a failed job's output as one line."""
    return " ".join(" ".join([line for line in lines if line.strip()][-3:]).split())[-500:]
