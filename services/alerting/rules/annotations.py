"""Renders alert annotation templates as Prometheus does. The result is plain text, whatever the labels contain.

`{{ $labels.pod }}`, `{{ $value }}` and the number formatting functions are supported. Anything else is left as written,
because the raw template tells the reader more than an empty string.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Mapping, Sequence
from decimal import Decimal

_BLOCK = re.compile(r"\{\{([^{}]*)\}\}")
_LABEL = re.compile(r"(?:\$labels|\.Labels)\.([a-zA-Z_]\w*)")
_PRINTF = re.compile(r'printf "([^"%]*)%(?:\.(\d))?([fegsv])((?:[^"%]|%%)*)"')
_LARGE, _BINARY = ("k", "M", "G", "T", "P", "E", "Z", "Y"), ("ki", "Mi", "Gi", "Ti", "Pi", "Ei", "Zi", "Yi")
_SMALL = ("m", "u", "n", "p", "f", "a", "z", "y")


def render(template: str, labels: Mapping[str, str], value: float) -> str:
    """Return the text for one series."""

    def put(found: re.Match[str]) -> str:
        result = _evaluate(found[1].removeprefix("-").removesuffix("-"), labels, value)
        return found[0] if result is None else result

    return _BLOCK.sub(put, template)


def _evaluate(code: str, labels: Mapping[str, str], value: float) -> str | None:
    """Return the result of a template block, None when its syntax is not supported."""
    first, *functions = (part.strip() for part in code.split("|"))
    if " " in first:  # `humanize $value` is equivalent to `$value | humanize`
        function, _, first = first.rpartition(" ")
        functions.insert(0, function.strip())
    label = _LABEL.fullmatch(first)
    if label is None and first not in ("$value", ".Value"):
        return None
    result: float | str = labels.get(label[1], "") if label else value
    try:
        for function in functions:
            result = _call(function, result)
    except KeyError, ValueError:
        return None
    return result if isinstance(result, str) else number(result)


def _call(function: str, given: float | str) -> str:
    if found := _PRINTF.fullmatch(function):
        before, digits, verb, after = found.groups()
        argument = str(given) if isinstance(given, str) else number(given)
        if verb not in "sv":
            argument = f"%.{digits or 6}{verb}" % float(given)
        return before + argument + after.replace("%%", "%")
    if function in ("toUpper", "toLower"):
        return str(given).upper() if function == "toUpper" else str(given).lower()
    return _FORMATS[function](float(given))


def number(value: float) -> str:
    """Return a number as Go prints it: the shortest exact digits, with an exponent from one million up."""
    if not math.isfinite(value):
        return "NaN" if math.isnan(value) else f"{'+' if value > 0 else '-'}Inf"
    exact = Decimal(repr(value)).normalize()
    exponent = exact.adjusted() if exact else 0
    if -4 <= exponent < 6:
        return f"{exact:f}"
    return f"{exact.scaleb(-exponent):f}e{exponent:+03d}"


def _short(value: float, suffix: str = "") -> str:
    return f"{value:.4g}{suffix}" if math.isfinite(value) else number(value) + suffix


def _scaled(value: float, step: int, prefixes: Sequence[str]) -> str:
    prefix = ""
    for larger in prefixes:
        if abs(value) < step:
            break
        prefix, value = larger, value / step
    return _short(value, prefix)


def _humanize(value: float) -> str:
    if not math.isfinite(value):
        return _short(value)
    if value == 0 or abs(value) >= 1:
        return _scaled(value, 1000, _LARGE)
    prefix = ""
    for smaller in _SMALL:
        if abs(value) >= 1:
            break
        prefix, value = smaller, value * 1000
    return _short(value, prefix)


def _duration(value: float) -> str:
    if not math.isfinite(value):
        return _short(value)
    if abs(value) < 60:
        return f"{_humanize(value)}s"
    minutes, seconds = divmod(int(abs(value)), 60)
    hours, minutes = divmod(minutes, 60)
    days, hours = divmod(hours, 24)
    parts = [(days, "d"), (hours, "h"), (minutes, "m"), (seconds, "s")]
    first = next(place for place, (amount, _) in enumerate(parts) if amount)
    return ("-" if value < 0 else "") + " ".join(f"{amount}{unit}" for amount, unit in parts[first:])


_FORMATS: Mapping[str, Callable[[float], str]] = {
    "humanize": _humanize,
    "humanize1024": lambda value: _scaled(value, 1024, _BINARY) if math.isfinite(value) else _short(value),
    "humanizePercentage": lambda value: _short(value * 100, "%"),
    "humanizeDuration": _duration,
}
