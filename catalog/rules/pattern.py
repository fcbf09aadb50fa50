"""A description in words of simple regular expressions, such as those for names. Pure."""

from __future__ import annotations

import re

SYMBOL_NAMES = {"_": "underscores", "-": "hyphens", ".": "dots"}
RANGE_NAMES = {"a-z": "lowercase letters", "A-Z": "uppercase letters", "0-9": "digits"}
SENTENCES = {  # for the formats of package.yaml that are no plain character class
    r"^[^\n]*[.]$": "This has to be one line that ends with a period.",
    "^https://": "This has to begin with https://.",
    r"^plans/[a-z][a-z0-9-]*\.yaml$": "This has to be a file with a lowercase name, such as plans/small.yaml.",
    "^[0-9]{1,9}(ms|s|m|h|d)$": "This has to be a duration such as 30s, 5m or 1d.",
    "^[1-9][0-9]*(s|m|h)$": "This has to be a duration such as 30s, 5m or 1h.",
    **{
        rf"^[A-Za-z][A-Za-z0-9{signs}]*(\.[A-Za-z][A-Za-z0-9{signs}]*)*$": "This has to be a path such as image.tag."
        for signs in ("", "_", "_-")
    },
}
PLAIN = re.compile(r"^\^(?:\[([^\]\[^]+)\])?\[([^\]\[^]+)\](\*|\+|\{\d+,\d+\})\$$")


def describe_pattern(pattern: str) -> str:
    """Return a sentence such as "This takes lowercase letters and digits."; empty for an unsupported pattern."""
    found = PLAIN.match(pattern)
    if found is None:
        return SENTENCES.get(pattern, "")
    first, rest = _character_names(found[1] or ""), _character_names(found[2])
    if not rest or (found[1] and not first):
        return ""
    parts = [f"takes {_join(rest, 'and')}"]
    if first and first != rest:
        parts.append(f"begins with {_join([_singular(name) for name in first], 'or')}")
    if found[3].startswith("{"):
        parts.append(f"has at most {int(found[3][1:-1].split(',')[1]) + bool(first)} characters")
    return f"This {_join(parts, 'and')}."


def _character_names(signs: str) -> list[str]:
    """Return a character class in words; an empty list when it contains anything else."""
    names = []
    for span, name in RANGE_NAMES.items():
        if span in signs:
            names.append(name)
            signs = signs.replace(span, "", 1)
    return names + [SYMBOL_NAMES[sign] for sign in signs] if set(signs) <= set(SYMBOL_NAMES) else []


def _singular(plural: str) -> str:
    return f"{'an' if plural[0] in 'aeiou' else 'a'} {plural[:-1]}"


def _join(names: list[str], last: str) -> str:
    return " ".join([", ".join(names[:-1]), last, names[-1]]) if len(names) > 1 else names[0]
