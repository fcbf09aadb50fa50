"""Checks that a PromQL expression of a package reads one namespace only. Only text that was checked is sent."""

from __future__ import annotations

import re
from functools import lru_cache

from promql_parser import Call, Expr, Matcher, MatchOp, MatrixSelector, VectorSelector, parse, walk

MAX_LENGTH = 2000  # characters
MAX_DEPTH = 20  # bracket nesting; parse time grows quickly with depth
MAX_OPERATORS = 60
CROSS_NAMESPACE = ("info",)  # reads target_info of other namespaces automatically
_STRING = re.compile(r'"[^"\\]*(?:\\\\[^"\\]*)*"')  # plain strings; the only escape is a double backslash
_SUBJECTS = ("pod", "persistentvolumeclaim")
_TOKEN = re.compile(
    r"""
    (?P<labels>\b([a-z_]+\s+(?=by|without))?(by|without|on|ignoring|group_left|group_right)\s*\([^()]*\))
    | (?P<selector>([a-zA-Z_:][\w:]*\s*)?\{)(?P<matchers>([^{}"]|"([^"\\]|\\.)*")*\})
    | (?P<other>"([^"\\]|\\.)*" | \[[^\[\]]*\] | \d[\w.]*)
    | (?P<function>[a-zA-Z_]\w*\s*\()
    | (?P<name>[a-zA-Z_:][\w:]*)
    """,
    re.VERBOSE | re.IGNORECASE,
)
_KEYWORDS = frozenset(("and", "or", "unless", "atan2", "bool", "offset", "inf", "nan"))


class ExpressionRefused(ValueError):
    """The expression is not PromQL, is too large, or could read series of other services."""


@lru_cache(maxsize=4096)  # pages and alert rules repeat the same expressions
def check(expression: str, namespace: str, release: str = "") -> None:
    """Raise ExpressionRefused unless every selector has `namespace="…"` with exactly this value.

    With a release, every selector must also name pods or volume claims of that release.
    """
    _check_size(expression)
    try:
        tree = parse(expression)
    except ValueError as exc:
        raise ExpressionRefused(f"This is not PromQL: {str(exc)[:300]}.") from exc

    def visit(node: Expr) -> None:
        if isinstance(node, Call) and node.func.name in CROSS_NAMESPACE:
            raise ExpressionRefused(f"{node.func.name}() reads other namespaces.")

    walk(tree, pre_visit=visit)
    for selector in _selectors(tree):
        _check_selector(selector, namespace, release)


def _selectors(tree: Expr) -> list[VectorSelector]:
    found: list[VectorSelector] = []

    def visit(node: Expr) -> None:
        selector = node.vector_selector if isinstance(node, MatrixSelector) else node
        if isinstance(selector, VectorSelector):
            found.append(selector)

    walk(tree, pre_visit=visit)
    return found


def sources(expression: str) -> list[str]:
    """Return the distinct selectors of a checked expression as standalone expressions, to be checked again."""
    texts = []
    for selector in _selectors(parse(expression)):
        matchers = ", ".join(
            f"{one.name}{_SIGNS[str(one.op)]}{_quoted(one.value)}" for one in selector.matchers.matchers
        )
        texts.append(f"{selector.name or ''}{{{matchers}}}")
    return list(dict.fromkeys(texts))


_SIGNS = {"MatchOp.Equal": "=", "MatchOp.NotEqual": "!=", "MatchOp.Re": "=~", "MatchOp.NotRe": "!~"}


def _quoted(value: str) -> str:
    return '"' + value.replace("\\", "\\\\").replace('"', '\\"') + '"'


def metrics(expression: str) -> set[str]:
    """Return the names of the metrics that an expression reads; ExpressionRefused when it is not PromQL."""
    _check_size(expression)
    try:
        return {selector.name or "" for selector in _selectors(parse(expression))}
    except ValueError as exc:
        raise ExpressionRefused(f"This is not PromQL: {str(exc)[:300]}.") from exc


def confine(expression: str, namespace: str) -> str:
    """Add the namespace matcher to every selector, for expressions written without one.

    This is a purely textual rewrite, so the result must still pass `check`.
    """
    matcher = f'namespace="{namespace}"'

    def put(found: re.Match[str]) -> str:
        if found["selector"]:
            rest = found["matchers"]
            return f"{found['selector']}{matcher}{'' if rest.strip() == '}' else ', '}{rest}"
        if found["name"] and found["name"].lower() not in _KEYWORDS:
            return f"{found['name']}{{{matcher}}}"
        return found[0]

    _check_size(expression)
    return _TOKEN.sub(put, expression)


def _check_selector(selector: VectorSelector, namespace: str, release: str) -> None:
    name, matchers = selector.name or "A selector", selector.matchers
    if matchers.or_matchers or not any(
        one.op == MatchOp.Equal and one.name == "namespace" and one.value == namespace for one in matchers.matchers
    ):
        raise ExpressionRefused(f'{name} needs namespace="$namespace".')
    if release and not any(_names_release(one, release) for one in matchers.matchers):
        raise ExpressionRefused(f'{name} needs pod=~"$release-…", because other organizations use this namespace too.')


def _names_release(matcher: Matcher, release: str) -> bool:
    """Return whether the matcher selects only pods or volume claims named after the release."""
    if matcher.name not in _SUBJECTS or matcher.op not in (MatchOp.Equal, MatchOp.Re):
        return False
    before = "" if matcher.name == "pod" else "[a-z0-9-]+-"
    found = re.match(f"{before}{re.escape(release)}-(?![?*+{{])", matcher.value)
    return found is not None and not _has_alternatives(matcher.value)


def _has_alternatives(pattern: str) -> bool:
    """Return whether the regex has a top-level `|`, which could match another name; True for unusual syntax."""
    if "\\" in pattern or "(?" in pattern:
        return True
    depth = 0
    for sign in re.sub(r"\[[^\]]*(?:\]|\Z)", "", pattern):
        depth += (sign == "(") - (sign == ")")
        if depth < 0 or (sign == "|" and depth == 0):
            return True
    return depth != 0


def without_strings(expression: str) -> str:
    """Return the expression with its plain strings emptied."""
    return _STRING.sub('""', expression)


def _check_size(expression: str) -> None:
    if len(expression) > MAX_LENGTH:
        raise ExpressionRefused(f"The expression has more than {MAX_LENGTH} characters.")
    bare = without_strings(expression)
    if any(sign in bare for sign in "'`#\\"):
        raise ExpressionRefused("Use double quotes; comments and other escapes are not supported.")
    depth = deepest = 0
    for sign in bare:
        depth += (sign in "([{") - (sign in ")]}")
        deepest = max(deepest, depth)
    if deepest > MAX_DEPTH or sum(bare.count(sign) for sign in "+-*/%^") > MAX_OPERATORS:
        raise ExpressionRefused("The expression is nested too deeply.")
