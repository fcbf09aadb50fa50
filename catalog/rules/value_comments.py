"""Extract the description of each value from the comments in a chart's values.yaml."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import yaml

from catalog.rules.values import find, path_of, put

MAX_TEXT = 300
MAX_LINES = 30  # of one comment
_PARAM = re.compile(r"^\s*##?\s*@(?:param|extra)\s+(\S+)\s*(?:\[[^\]]*\])?\s*(.*)$")  # Bitnami's generator of READMEs
_HELM_DOCS = re.compile(r"^\s*#\s*--\s?(?:\([^)]*\))?\s*(.*)$")  # helm-docs: `# -- (type) text`
_NO_SENTENCE = re.compile(r"^(@|ref:|https?://|e\.?g|example|[-=#*]{3,}|[\w.-]+:\s*(\S+)?$|- )", re.I)
_COMMENTED_KEY = re.compile(r"^\s*#\s*([A-Za-z]\w*):(?:\s|$)")
_TRAILING_COMMENT = re.compile(r"\s#+\s*(?:--\s*)?(.+)$")


def comments(text: str) -> dict[tuple[str, ...], str]:
    """Return {keys: comment} for the values that have a comment; `text` must be YAML that was already validated."""
    lines = text.splitlines()
    named = {found[1]: found[2].strip() for line in lines if (found := _PARAM.match(line))}
    try:
        root = yaml.compose(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    except yaml.YAMLError:
        return {}  # several documents, which Helm merges
    texts = {keys: named.get(".".join(keys)) or _comment_of_key(lines, line) for keys, line in _places(root, ())}
    return {keys: " ".join(comment.split())[:MAX_TEXT] for keys, comment in texts.items() if comment}


def with_commented_keys(values: dict[str, Any], text: str) -> dict[str, Any]:
    """Return the values with the keys that are commented out below an empty one, such as `#  value:`.

    Charts use this to show that the value is a map, not a string.
    """
    lines, result = text.splitlines(), values
    try:
        root = yaml.compose(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    except yaml.YAMLError:
        return values
    for keys, line in _places(root, ()):
        path = path_of(keys)
        if find(values, path, "") is None and (below := _commented_keys(lines, line)):
            result = put(result, path, dict.fromkeys(below))
    return result


def _commented_keys(lines: list[str], line: int) -> list[str]:
    indent, found = len(lines[line]) - len(lines[line].lstrip()), []
    for each in lines[line + 1 : line + MAX_LINES]:
        key = _COMMENTED_KEY.match(each)
        if not key:
            break
        if key.start(1) > indent + 1:
            found.append(key[1])
    return found


def _places(node: Any, keys: tuple[str, ...]) -> Iterator[tuple[tuple[str, ...], int]]:
    """Yield the keys and the line of each value, and of the maps that they are in."""
    for key, value in node.value if isinstance(node, yaml.MappingNode) else ():
        path = (*keys, str(key.value))
        yield path, key.start_mark.line
        yield from _places(value, path)


def _comment_of_key(lines: list[str], line: int) -> str:
    """Return the comment directly above a key at the same indent, else its trailing comment."""
    indent = len(lines[line]) - len(lines[line].lstrip())
    found: list[str] = []
    for each in reversed(lines[max(0, line - MAX_LINES) : line]):
        if not each.lstrip().startswith("#") or len(each) - len(each.lstrip()) != indent:
            break
        if mark := _HELM_DOCS.match(each):
            return " ".join([mark[1], *found]).strip()
        comment = each.strip().lstrip("#").strip()
        if comment and not _NO_SENTENCE.match(comment):
            found.insert(0, comment)
        elif found and not comment:
            break
    behind = _TRAILING_COMMENT.search(lines[line])
    return " ".join(found) or (behind[1] if behind else "")
