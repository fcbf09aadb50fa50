"""Notices pinned Python packages that are older than the plan's Python, which pip would have to compile."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

_PYTHONS = ("3.11", "3.12", "3.13", "3.14")
# By package: its first release with a wheel for each of those.
_FIRST_WHEELS = {
    "numpy": ("1.23.2", "1.26.0", "2.1.0", "2.3.2"),
    "pandas": ("1.5.0", "2.1.1", "2.2.3", "2.3.3"),
    "scipy": ("1.9.2", "1.11.2", "1.14.1", "1.16.1"),
    "scikit-learn": ("1.1.3", "1.3.1", "1.5.2", "1.7.2"),
    "pillow": ("9.2.0", "10.0.0", "10.4.0", "11.3.0"),
    "psycopg2-binary": ("2.9.5", "2.9.9", "2.9.10", "2.9.11"),
    "greenlet": ("1.1.3", "3.0.0", "3.1.0", "3.2.2"),
    "pydantic": ("2.0.0", "2.0.0", "2.8.0", "2.12.0"),  # by its pydantic-core; version 1 also runs without a wheel
}
_PIN = re.compile(
    r"""(?m)(?:^|["'])([\w.-]{1,40})(?:\[[\w,-]{1,40}\])? ?== ?([0-9]{1,4}(?:\.[0-9]{1,4}){0,2})(?![.\d*])"""
)


def notes(python: str, texts: Mapping[str, str]) -> Iterator[str]:
    """Yield a note on each file of requirements, given with its text, whose pins have no wheel for this Python."""
    series = ".".join(python.split(".")[:2])
    for file, text in texts.items() if series in _PYTHONS else ():
        lines = "\n".join(line for line in text.split("\n") if "python_version" not in line and line[:1] != "#")
        pins = {name.lower().replace("_", "-"): version for name, version in _PIN.findall(lines)}
        if old := _without_wheel(pins, series):
            earlier = reversed(_PYTHONS[: _PYTHONS.index(series)])
            fitting = next((one for one in earlier if not _without_wheel(pins, one)), "3.10")
            yield (
                f"Python {series} is newer than {', '.join(old)} of {file}, so the build has to compile what has no "
                f"wheel, which often fails. Raise the pins, or take an older Python (--language-version {fitting})."
            )


def _without_wheel(pins: Mapping[str, str], series: str) -> list[str]:
    return [
        f"{name} {pins[name]}"
        for name, firsts in _FIRST_WHEELS.items()
        if name in pins
        and _numbers(pins[name]) < _numbers(firsts[_PYTHONS.index(series)])
        and not (name == "pydantic" and _numbers(pins[name]) < (2,))
    ]


def _numbers(version: str) -> tuple[int, ...]:
    return (*map(int, version.split(".")), 0, 0)[:3]
