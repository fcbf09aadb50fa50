"""Detects the level of a log line: error, warning, info or debug."""

from __future__ import annotations

import json
import re

LEVELS = ("error", "warning", "info", "debug")
_NAMES = (
    ("FATAL", "PANIC", "CRITICAL", "CRIT", "EMERG", "SEVERE", "ERROR", "ERR", "FTL"),
    ("WARNING", "WARN", "WRN"),
    ("INFO", "NOTICE", "LOG", "INF"),
    ("DEBUG", "TRACE", "VERBOSE", "DBG", "TRC"),
)
_LEVEL_OF = {name: level for level, names in zip(LEVELS, _NAMES, strict=True) for name in names}
_ANY = "|".join(_LEVEL_OF)
_LEVEL_OF |= {"E": "error", "F": "error", "C": "error", "W": "warning", "I": "info", "D": "debug", "FAIL": "error"}
_LEVEL_OF |= {"INFORMATION": "info", "NOTE": "info", "SYSTEM": "info", "DBUG": "debug", "TRCE": "debug"}
_LEVEL_OF |= {"#": "warning", "*": "info", "-": "debug", ".": "debug"}
_SEARCHED = 160  # characters; the level is near the start of a line

_JSON_KEYS = ("level", "severity", "levelname", "log.level", "lvl", "@level", "@l", "LogLevel", "Level", "s")
_PREFIX = re.compile(
    r"([EFWID])\d{4} \d\d:"  # Kubernetes' own programs
    r"|\[([CEWID]) \d"  # Jupyter and Tornado
    r"|\d+:[MSCX] \d+ \w+ \d+ [\d:.]+ ([#*.-]) "  # Redis and Valkey
    r"|(fail|crit|warn|info|dbug|trce): "  # .NET
)
_QUOTED = re.compile(r'="(?:[^"\\]|\\.)*"')
_PAIR = re.compile(rf"(?:^|\s)(?:level|lvl|severity)=((?i:{_ANY}))(?!\S)")
_MARK = re.compile(
    rf"(?<![A-Za-z])({_ANY})(?![A-Za-z])"
    rf"|(?i:(?:level|lvl|severity)[\"']?[=:]\s?[\"']?({_ANY})(?![a-z]))"
    rf"|[\[<\t]((?i:{_ANY})|Note|System) *[\]>\t]"
)
_SENTENCE = re.compile(r"(?:^|\s)([Ee]rror|[Ww]arning|[Ff]atal|panic):")


def level_of(text: str, before: str = "") -> str:
    """Return a line's level, "" where it names none. Its format's own field wins over the words of its message.

    `before` is the previous line's level, which an indented line, as in a stack trace, inherits.
    """
    if not text or text.startswith((" ", "\t", "Caused by:")):
        return before
    if text[0] == "{" and (level := _of_json(text)):
        return level
    head = text[:_SEARCHED]
    found = _PREFIX.match(head)
    if not found and "=" in head.partition(" ")[0]:
        found = _PAIR.search(_QUOTED.sub("=", text))
    found = found or _MARK.search(head) or _SENTENCE.search(head)
    return _LEVEL_OF.get(found[found.lastindex or 0].upper(), "") if found else ""


def _of_json(text: str) -> str:
    try:
        fields = json.loads(text)
    except ValueError, RecursionError:
        return ""
    for key in _JSON_KEYS:
        name = fields.get(key)
        if isinstance(name, str) and name.upper() in _LEVEL_OF:
            return _LEVEL_OF[name.upper()]
        if key == "level" and isinstance(name, int) and 10 <= name <= 60:  # Pino and Bunyan
            return LEVELS[(name < 50) + (name < 40) + (name < 30)]
    return ""
