"""Chooses the version of a language from version files and from ranges, as npm, pip and Poetry write them."""

from __future__ import annotations

import re
from collections.abc import Sequence

from services.builds.rules.planning.plan import Pick
from services.builds.rules.planning.tree import SourceTree

_COMPARISON = re.compile(r"(>=|<=|~=|!=|[<>^~]|=*) {0,3}v?([0-9]{1,3}(?:\.[0-9]{1,3}){0,2})")


def pinned(tree: SourceTree, files: Sequence[str], tool: str, version: str) -> Pick:
    """Return the version that matches the pattern `version` in the first of these files, else that of the `tool`."""
    starts = dict.fromkeys(files, "(?:v|python-|ruby-)?") | ({".tool-versions": f"{tool} +"} if tool else {})
    for file, start in starts.items():
        if match := re.search(rf"(?m)^ {{0,9}}{start}({version})\b", tree.text(file)):
            return Pick(match[1], tree.path(file))
    return Pick()


def fitting(wanted: str, offered: Sequence[str], file: str) -> Pick:
    """Return the first offered series, such as 22 or 3.12, that has a version in the range."""
    ranges = re.sub(r"(\S+) +- +", r">=\1 <=", wanted[:200]).split("||")
    for series in offered if _COMPARISON.search(ranges[0]) else ():
        numbers = tuple(map(int, series.split(".")))
        if any(all(_allows(sign, given, numbers) for sign, given in _COMPARISON.findall(text)) for text in ranges):
            return Pick(series, file)
    return Pick()


def _allows(operator: str, text: str, series: tuple[int, ...]) -> bool:
    given = tuple(map(int, text.split(".")))
    size = min(len(given), len(series))
    own, other = series[:size], given[:size]
    if operator == "<":
        return own < other or (own == other and any(given[size:]))
    if operator == ">":
        return own > other or (own == other and len(given) > size)
    if operator == "!=":
        return own != other or len(given) > size
    if operator in ("^", "~="):
        fixed = 1 if operator == "^" else len(given) - 1
        return own >= other and own[:fixed] == other[:fixed]
    return {">=": own >= other, "<=": own <= other}.get(operator, own == other)
