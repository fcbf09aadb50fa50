"""Formatting of measurements, and of series as sparklines."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.cli.lib import terminal
from anywhere.lib import quantities

BLOCKS, PLAIN_BLOCKS = "▁▂▃▄▅▆▇█", "_.-~=+*#"
WIDTH = 30


def format_measure(value: float | None, unit: str) -> str:
    """Return "0.25 cores", "512 MiB", "21.3 ms"; "–" where there is no value."""
    if value is None:
        return "–"
    if unit in ("bytes", "bytesPerSecond"):
        return quantities.size(value) + ("/s" if unit == "bytesPerSecond" else "")
    if unit == "cores":
        return quantities.cores(value)
    if unit == "seconds" and 0 < abs(value) < 1:
        return f"{_short(value * 1000)} ms"
    endings = {"percent": " %", "seconds": " s", "perSecond": " /s"}
    return _short(value) + endings.get(unit, "")


def _short(value: float) -> str:
    """Format a number with three significant digits, or as an integer from 100 up."""
    return f"{value:.0f}" if abs(value) >= 100 else f"{value:.3g}"


def sparkline(values: Sequence[float | None]) -> str:
    """Return a series in at most WIDTH blocks, each the highest value of its part; a gap is a space."""
    blocks = BLOCKS if terminal.knows_all_characters() else PLAIN_BLOCKS
    size = max(-(-len(values) // WIDTH), 1)
    parts = [[v for v in values[at : at + size] if v is not None] for at in range(0, len(values), size)]
    tops = [max(part) if part else None for part in parts]
    highest = max((top for top in tops if top), default=0) or 1

    def block(top: float) -> str:
        return blocks[max(min(int(top / highest * len(blocks)), len(blocks) - 1), 0)]

    return "".join(" " if top is None else block(top) for top in tops)
