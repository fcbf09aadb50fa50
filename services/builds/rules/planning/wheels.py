"""Notices pinned Python packages that are older than the plan's Python, which pip would have to compile."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from services.builds.rules.planning import versions

_PYTHONS = ("3.10", "3.11", "3.12", "3.13", "3.14", "3.15")
# By package: its first release with a wheel for each of those.
_FIRST_WHEELS = {
    "numpy": ("1.21.2", "1.23.2", "1.26.0", "2.1.0", "2.3.2", "2.5.2"),
    "pandas": ("1.3.3", "1.5.0", "2.1.1", "2.2.3", "2.3.3", "3.0.6"),
    "scipy": ("1.7.2", "1.9.2", "1.11.2", "1.14.1", "1.16.1", "1.18.1"),
    "scikit-learn": ("1.0.2", "1.1.3", "1.3.1", "1.5.2", "1.7.2", "1.9.1"),
    "pillow": ("8.3.2", "9.2.0", "10.0.0", "10.4.0", "11.3.0", "12.3.0"),
    "psycopg2-binary": ("2.9.1", "2.9.5", "2.9.9", "2.9.10", "2.9.11", "2.9.13"),
    "greenlet": ("1.1.0", "1.1.3", "3.0.0", "3.1.0", "3.2.3", "3.5.1"),
    # By its pydantic-core; version 1 needs no wheel.
    "pydantic": ("2.0.0", "2.0.0", "2.0.2", "2.8.0", "2.12.0", "2.14.0"),
}
_PIN = re.compile(
    r"""(?m)(?:^|["'])([\w.-]{1,40})(?:\[[\w,-]{1,40}\])? ?== ?([0-9]{1,4}(?:\.[0-9]{1,4}){0,2})(?![.\d*])"""
)
_MARKER = re.compile(r"""python(?:_full)?_version ?([<>=!~]{1,2}) ?\\?["']([0-9.*]{1,12})""")


def notes(python: str, texts: Mapping[str, str]) -> Iterator[str]:
    """Yield a note on each file of requirements, given with its text, whose pins have no wheel for this Python."""
    series = ".".join(python.split(".")[:2])
    for file, text in texts.items() if series in _PYTHONS else ():
        if old := _without_wheel(text, series):
            earlier = reversed(_PYTHONS[: _PYTHONS.index(series)])
            fitting = next((one for one in earlier if not _without_wheel(text, one)), "")
            way = f", or take an older Python (--language-version {fitting})" if fitting else ""
            yield (
                f"Python {series} is newer than {', '.join(old)} of {file}, so the build has to compile what has no "
                f"wheel, which often fails. Raise the pins{way}."
            )


def _applies(line: str, series: str) -> bool:
    """Return whether a line is no comment, and its markers include this Python."""
    alternatives = [" ".join(map("".join, _MARKER.findall(part))) for part in line[:500].split(" or ")]
    is_for_series = any(not wanted or versions.fitting(wanted, [series], "") for wanted in alternatives)
    return is_for_series and not line.lstrip().startswith("#")


def _without_wheel(text: str, series: str) -> list[str]:
    lines = "\n".join(line for line in text.split("\n") if "==" in line and _applies(line, series))
    pins = {name.lower().replace("_", "-"): version for name, version in _PIN.findall(lines)}
    return [
        f"{name} {pins[name]}"
        for name, firsts in _FIRST_WHEELS.items()
        if name in pins
        and _numbers(pins[name]) < _numbers(firsts[_PYTHONS.index(series)])
        and not (name == "pydantic" and _numbers(pins[name]) < (2,))
    ]


def _numbers(version: str) -> tuple[int, ...]:
    return (*map(int, version.split(".")), 0, 0)[:3]
