"""Reads what the jobs printed."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from catalog.rules.capabilities import HOLDS

_SNAPSHOT = re.compile(
    r"snapshot ([0-9A-Za-z_-]{8,64}) (\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)[.0-9]*(Z|[+-]\d\d:\d\d) ([0-9]{1,18})"
)
_HOLDS = re.compile(HOLDS + r"([0-9]{1,18}) ([a-z ]{1,40})")
WARNING, MAX_WARNINGS = "Warning: ", 20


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


def stored(lines: Sequence[str]) -> str:
    """Return the ID of the job's own snapshot, which need not be the newest; "" if it names none."""
    return next((line.removeprefix("stored ") for line in lines if line.startswith("stored ")), "")


def counted(lines: Sequence[str], unit: str) -> str:
    """Return "510 000 keys" for the number in the last line; "" when that is not a number."""
    last = lines[-1].strip() if lines else ""
    if not re.fullmatch(r"[0-9]{1,18}", last):
        return ""
    if int(last) == 1:
        unit = re.sub("ies$", "y", unit).removesuffix("s")
    return f"{int(last):,}".replace(",", " ") + f" {unit}"


def warnings(lines: Sequence[str]) -> list[str]:
    """Return the distinct warnings of a hook."""
    texts = list(dict.fromkeys(line.removeprefix(WARNING) for line in lines if line.startswith(WARNING)))
    if len(texts) > MAX_WARNINGS:
        return [*texts[:MAX_WARNINGS], f"Further warnings are left out: {len(texts) - MAX_WARNINGS}."]
    return texts


def holds(lines: Sequence[str]) -> dict[str, int]:
    """Return the least that a restore of an export has, by unit, if its hook has said so."""
    return {match[2]: int(match[1]) for match in map(_HOLDS.fullmatch, lines) if match}


def without_remarks(lines: Sequence[str]) -> list[str]:
    """Return the lines that neither `warnings` nor `holds` reads: a log may have those after a count's number."""
    return [line for line in lines if not line.startswith(WARNING) and not _HOLDS.fullmatch(line)]


def shortfall(lines: Sequence[str], unit: str, expected: int) -> str:
    """Return the problem of a count that ended with a lower number than expected; else ""."""
    if not counted(lines, unit) or int(lines[-1]) >= expected:
        return ""
    return f"It counted {counted(lines, unit)}, but the backup holds at least {counted([str(expected)], unit)}."


def cause(lines: Sequence[str]) -> str:
    """Return the end of a failed job's output as one line."""
    return " ".join(" ".join([line for line in lines if line.strip()][-3:]).split())[-500:]
