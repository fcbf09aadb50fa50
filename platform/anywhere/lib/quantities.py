"""Parsing and formatting of Kubernetes quantities, by the resource.Quantity grammar of the API."""

from __future__ import annotations

import re
from decimal import Decimal

_SUFFIX = {
    "n": Decimal("1e-9"), "u": Decimal("1e-6"), "m": Decimal("1e-3"), "": Decimal(1), "k": Decimal(10**3),
    "M": Decimal(10**6), "G": Decimal(10**9), "T": Decimal(10**12), "P": Decimal(10**15), "E": Decimal(10**18),
    "Ki": Decimal(2**10), "Mi": Decimal(2**20), "Gi": Decimal(2**30), "Ti": Decimal(2**40), "Pi": Decimal(2**50),
    "Ei": Decimal(2**60),
}  # fmt: skip
_QUANTITY = re.compile(r"^([+-]?[0-9]+(?:\.[0-9]*)?|[+-]?\.[0-9]+)(?:[eE]([+-]?[0-9]{1,3})|([numkMGTPE]|[KMGTPE]i)?)$")


def number(quantity: str | int | float | None) -> float:
    """Return a quantity in its base unit (cores, bytes, pieces); 0 for None. ValueError when it is not one."""
    return float(exact(quantity))


def exact(quantity: str | int | float | None) -> Decimal:
    """Return a quantity in its base unit without rounding, for sums that are compared; 0 for None.

    Raise ValueError when it is not one.
    """
    if quantity is None:
        return Decimal(0)
    if isinstance(quantity, int | float):
        return Decimal(quantity) if isinstance(quantity, int) else Decimal(str(quantity))
    match = _QUANTITY.match(quantity.strip())
    if not match:
        raise ValueError(f"{quantity!r} is not a quantity")
    digits, exponent, suffix = match.groups()
    return Decimal(digits) * (Decimal(10) ** int(exponent) if exponent else _SUFFIX[suffix or ""])


def of_bytes(count: int) -> str:
    """Return the quantity of an amount of bytes as people write it: "50Gi", "1536Mi", "1000"."""
    for suffix in ("Ti", "Gi", "Mi", "Ki"):
        if count and count % int(_SUFFIX[suffix]) == 0:
            return f"{count // int(_SUFFIX[suffix])}{suffix}"
    return str(count)


def size(count: float) -> str:
    """Return bytes in words with binary units: "8 GiB", "1.5 GiB", "512 MiB"."""
    for unit in ("B", "KiB", "MiB", "GiB", "TiB"):
        if abs(count) < 1024 or unit == "TiB":
            return f"{count:.1f}".rstrip("0").rstrip(".") + f" {unit}"
        count /= 1024
    raise AssertionError("unreachable")


def cores(count: float) -> str:
    """Return CPU in words: "2 cores", "1 core", "0.25 cores", "0.025 cores"."""
    shown = f"{count:.{2 if count >= 0.1 else 3}f}".rstrip("0").rstrip(".")
    return f"{shown} core" if shown == "1" else f"{shown} cores"
