"""Detects the level of a log line: error, warning, info or debug."""

from __future__ import annotations

import re

LEVELS = ("error", "warning", "info", "debug")
_NAMES = (
    ("FATAL", "PANIC", "CRITICAL", "CRIT", "EMERG", "SEVERE", "ERROR", "ERR"),
    ("WARNING", "WARN"),
    ("INFO", "NOTICE", "LOG"),
    ("DEBUG", "TRACE", "VERBOSE"),
)
_LEVEL_OF = {name: level for level, names in zip(LEVELS, _NAMES, strict=True) for name in names}
_ANY = "|".join(_LEVEL_OF)
_SEARCHED = 160  # characters; the level is near the start of a line

_CAPITALS = re.compile(rf"({_ANY})(?![A-Za-z])")
_FIELD = re.compile(rf"(?i:(?:level|lvl|severity)[\"']?[=:]\s?[\"']?({_ANY})(?![a-z]))")
_BRACKET = re.compile(rf"[\[<]((?i:{_ANY}))[\]>]")
_SENTENCE = re.compile(r"(?:^|\s)([Ee]rror|[Ww]arning|[Ff]atal|panic):")
_MARKED = (("=", _FIELD), ('":', _FIELD), ("[", _BRACKET), ("<", _BRACKET), (":", _SENTENCE))  # (required text, regex)
_KLOG = re.compile(r"([EFWID])\d{4} \d\d:")  # the format of Kubernetes' own programs
_KLOG_LEVELS = {"E": "error", "F": "error", "W": "warning", "I": "info", "D": "debug"}


def level_of(text: str, before: str = "") -> str:
    """Return a line's level, "" where it names none.

    `before` is the previous line's level, which an indented line, as in a stack trace, inherits.
    """
    if not text or text.startswith((" ", "\t", "Caused by:")):
        return before
    head = text[:_SEARCHED]
    has_capitals = head != head.lower()
    found = _CAPITALS.search(head) if has_capitals else None
    if found and not head[found.start() - 1 : found.start()].isalpha():
        return _LEVEL_OF[found[1]]
    for mark, pattern in _MARKED:
        if mark in head and (found := pattern.search(head)):
            return _LEVEL_OF[found[1].upper()]
    klog = _KLOG.match(head) if has_capitals else None
    return _KLOG_LEVELS[klog[1]] if klog else ""
