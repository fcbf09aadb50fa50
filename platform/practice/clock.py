"""Formatting and parsing of Kubernetes timestamps and quantities."""

from __future__ import annotations

import time
from decimal import ROUND_CEILING, Decimal, InvalidOperation

from anywhere.lib.times import format_time, require_time

_UNITS = {
    "": Decimal(1),
    "m": Decimal("0.001"),
    "u": Decimal("0.000001"),
    "n": Decimal("0.000000001"),
    "k": Decimal(10**3),
    "M": Decimal(10**6),
    "G": Decimal(10**9),
    "T": Decimal(10**12),
    "P": Decimal(10**15),
    "E": Decimal(10**18),
    "Ki": Decimal(2**10),
    "Mi": Decimal(2**20),
    "Gi": Decimal(2**30),
    "Ti": Decimal(2**40),
    "Pi": Decimal(2**50),
    "Ei": Decimal(2**60),
}


def stamp(moment: float | None = None) -> str:
    """Format a Unix time (default: now) as 2026-01-31T12:00:00Z."""
    return format_time(time.time() if moment is None else moment, "seconds")


def micro_stamp(moment: float | None = None) -> str:
    """Format a Unix time with microseconds, as in Leases and log lines."""
    return format_time(time.time() if moment is None else moment, "microseconds")


def seconds(text: str | None) -> float:
    """Return the Unix time of a timestamp, or 0 when none is given."""
    return require_time(text).timestamp() if text else 0.0


def quantity(text: str | int | float | None) -> Decimal:
    """Parse a quantity into a number; raise ValueError when it is invalid."""
    if text is None:
        return Decimal(0)
    raw = str(text).strip()
    unit = raw.lstrip("+-0123456789.eE") if not raw.endswith(("E", "Ei")) else raw.lstrip("+-0123456789.")
    number = raw[: len(raw) - len(unit)] if unit else raw
    try:
        return Decimal(number) * _UNITS[unit]
    except (KeyError, InvalidOperation) as exc:
        raise ValueError(f"not a quantity: {raw}") from exc


def quantity_text(number: Decimal, like: str) -> str:
    """Return a number as a quantity in the units of its resource (cpu in milli, memory in binary units)."""
    if like.endswith("cpu"):
        return (
            str(int(number)) if number == int(number) else f"{int((number * 1000).to_integral_value(ROUND_CEILING))}m"
        )
    if like.endswith(("memory", "storage")):
        for unit in ("Gi", "Mi", "Ki"):
            if number and number % _UNITS[unit] == 0:
                return f"{int(number / _UNITS[unit])}{unit}"
    return str(int(number.to_integral_value(ROUND_CEILING)))
