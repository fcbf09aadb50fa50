"""Removal of secrets from text and data before it is stored, logged or shown."""

from __future__ import annotations

import json
import re
from base64 import b64encode
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple
from urllib.parse import quote, unquote

MASK = "••••"
MIN_SECRET_LENGTH = 4
_NAMES = ("password", "passwd", "secret", "token", "apikey", "api-key", "api_key")
_IDENTIFIERS = frozenset(
    ("name", "kind", "namespace", "code", "path", "state", "node", "image", "claims", "addresses", "service", "version")
)


class _Rule(NamedTuple):
    """A pattern for secrets. Patterns are slow on text without a match, so one runs only if a hint occurs."""

    hints: tuple[str, ...]  # in lowercase
    pattern: re.Pattern[str]
    replacement: str | Callable[[re.Match[str]], str]


def _after_name(found: re.Match[str]) -> str:
    """Mask what follows `password=`, but not the rest of a sentence such as "cannot refresh token: expired"."""
    head, name, _, word = found.groups()
    if word.lower() in ("null", "true", "false"):
        return found[0]
    if head == f"{name}: " and _PLAIN_WORD.fullmatch(word):
        before = found.string[max(0, found.start() - 80) : found.start()]
        goes_on = found.string.startswith(" ", found.end()) or word.endswith(":")
        is_cause = goes_on and name.lower() in ("secret", "token") and _FAILURE.search(before)
        if is_cause or word.lower().rstrip(".:") in _CAUSES:
            return found[0]
    return head + MASK


def _after_scheme(found: re.Match[str]) -> str:
    """Mask the credentials of an Authorization header, but not "basic authentication"."""
    scheme, word = found.groups()
    is_word = word.lower().rstrip(".") in _CAUSES or (scheme.lower() == "basic" and _PLAIN_WORD.fullmatch(word))
    return found[0] if is_word else f"{scheme} {MASK}"


_JWT = r"(?:(?<![A-Za-z0-9_-])|(?<=%[0-9A-Fa-f]{2}))eyJ[A-Za-z0-9_-]{10,}\.[A-Za-z0-9_-]{10,}\.[A-Za-z0-9_-]*"
_KEY = r"(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|\Z)"
_NAMED = (
    r"(?i)((password|passwd|secret|token|api[-_]?key)(?:\\?[\"'])?\s*[:=]\s*(?:\\?([\"']))?)"
    r"((?(3)(?:[^\"'\n]{1,200}?(?=\\?\3)|[^\s\"',;&}{]+)|[^\s\"',;&}{]+))"
)
_SCHEME = r"(?i)\b(bearer|basic)\s+([a-z0-9._~+/=-]{8,})"
_PLAIN_WORD = re.compile(r"[A-Za-z][a-z]{0,19}[.:]?")
_FAILURE = re.compile(r"(?i)\b(cannot|can't|could not|couldn't|unable|fail\w*|error|invalid|missing)\b.* \Z")
_CAUSES = frozenset(  # words that say what is the matter with a secret
    "expired invalid missing required forbidden unauthorized denied revoked malformed incorrect wrong empty unset not "
    "no none null true false failed error permission authentication authorization credentials".split()
)
_URL_PASSWORD = r"(://[^\s/:@]*:)([^\s/\"]+)@"
_VALUE = r"(?![$/<{%|>\[]|(?:true|false|null|none)\b)([^\s\"',;&]{4,})"  # no reference, path or switch
_EMBEDDED = tuple(  # in a value or a file, where the last group is the secret
    re.compile(pattern)
    for pattern in (
        _URL_PASSWORD,
        r"://([A-Za-z0-9_-]{20,})@",  # a token in place of the user
        r"^[\w.-]+:(\S+)@(?:tcp|unix)\(",  # the address of a MySQL server in Go
        r"(?:hooks\.slack\.com/services|discord(?:app)?\.com/api/webhooks)/([\w/-]+)",
        r"\b(?:Bearer|Basic) ((?=[A-Za-z]*[0-9=_.-])[\w.~+/=-]{8,})",
        r"\A(?:Token|ApiKey|Splunk) ([\w.~+/=-]{8,})\Z",  # an Authorization header
        r"(?i)(?:pass(?:word|wd|phrase)|(?<!proxy)_pass|pwd|secret|token|key_base"
        r"|(?:api|secret|access|account|private|encryption|signing|master|licen[cs]e)[-_]?key)"
        rf"[\"']?[ \t]*[:=][ \t]*[\"']?{_VALUE}",
        rf"(?i)(?:\brequirepass|\bmasterauth|--[a-z-]{{0,30}}password) [\"']?(?!-){_VALUE}",
        r"(?i)<(?:\w{0,30}password|secret_access_key)>([^\s<]{4,})<",
        r"(?i)\b(?:password|identified (?:with \w{1,40} )?by) '(?![$%:])([^'\n]{4,200})'",  # SQL
        r"(?i)[?&](?:sig|(?:x-amz-|x-goog-)?signature)=([^\s\"'&]{8,})",  # a signed URL
        r"jdbc:oracle:\w{1,10}:\w{1,128}/([^\s@]{4,200})@",
        r'"auth": ?"([A-Za-z0-9+/=]{12,})"',  # Docker's config.json
        r"\b((?:gh[pousr]_|github_pat_|glpat-|xox[abp]-|[sr]k_live_|AGE-SECRET-KEY-)[\w-]{20,})",
        f"({_JWT})",
        r"(?s)(-----BEGIN [A-Z ]*PRIVATE KEY(?: BLOCK)?-----.*)",
    )
)
# Each pattern starts at few positions or reads a bounded length there, so that a long line without spaces is still
# scanned in linear time.
_RULES = (
    _Rule(("bearer", "basic"), re.compile(_SCHEME), _after_scheme),
    _Rule(("eyj",), re.compile(_JWT), MASK),
    _Rule(("private key",), re.compile(_KEY), MASK),
    _Rule(_NAMES, re.compile(_NAMED), _after_name),
    _Rule(("@",), re.compile(_URL_PASSWORD), rf"\1{MASK}@"),
    _Rule(("/join/",), re.compile(r"(/join/)[A-Za-z0-9_-]+"), rf"\1{MASK}"),
)
_HINTS = tuple((hint, rule) for rule in _RULES for hint in rule.hints)
_CONTROL = re.compile(
    r"\x1b\[[0-9;]*[A-Za-z]|[\x00-\x08\x0b-\x1f\x7f\u200b-\u200f\u202a-\u202e\u2066-\u2069\ud800-\udfff]"
)


def is_secret_name(name: str) -> bool:
    """Return whether something of this name is likely to be a secret."""
    folded = name.casefold()
    return folded.endswith(("pw", "pwd")) or any(word in folded for word in (*_NAMES, "pass", "private"))


def text(value: str, secrets: Iterable[str] = (), limit: int = 8192) -> str:
    """Return the text without the named secrets, what looks like one, and control characters, cut at limit."""
    value = _without(value, _all_forms(secrets))
    for rule in _rules_for(value):
        value = rule.pattern.sub(rule.replacement, value)
    if not value.isprintable():
        value = _CONTROL.sub(" ", value)
    return value if len(value) <= limit else value[: limit - 1] + "…"


def _all_forms(secrets: Iterable[str]) -> list[str]:
    known = {form for s in secrets if len(s) >= MIN_SECRET_LENGTH for form in forms(s)}
    return sorted(known, key=len, reverse=True)


def _without(value: str, known: Iterable[str]) -> str:
    for secret in known:
        value = value.replace(secret, MASK)
    return value


def messages(value: Any, secrets: Iterable[str]) -> Any:
    """Return JSON-like data without the named secrets. Names and codes stay: a password may equal a part of one."""
    known = _all_forms(secrets)

    def masked(node: Any) -> Any:
        if isinstance(node, Mapping):
            return {key: item if key in _IDENTIFIERS else masked(item) for key, item in node.items()}
        if isinstance(node, list):
            return [masked(item) for item in node]
        return _without(node, known) if isinstance(node, str) else node

    return masked(value) if known else value


def secrets_in(value: str) -> set[str]:
    """Return the passwords, tokens and keys that a URL, a connection string or the text of a file holds."""
    found = {match[match.lastindex or 0] for pattern in _EMBEDDED for match in pattern.finditer(value)}
    found = {secret for secret in found if not secret.startswith(("${", "$(", "{{", MASK))}
    return found | {unquote(secret) for secret in found}


def is_plain(value: str) -> bool:
    """Return whether no part of a text can look like a secret or holds a control character."""
    return value.isprintable() and not _rules_for(value)


def _rules_for(value: str) -> list[_Rule]:
    folded = value.casefold()
    found = [rule for hint, rule in _HINTS if hint in folded]
    return list(dict.fromkeys(found)) if found else found


def forms(secret: str) -> set[str]:
    """Return a secret as it may be written: plain, escaped in JSON or a URL, and as the data of a Kubernetes Secret."""
    raw = secret.encode(errors="replace")
    return {secret, json.dumps(secret)[1:-1], quote(raw, safe=""), b64encode(raw).decode()}


def data(value: Any, secrets: Iterable[str] = ()) -> Any:
    """Return a copy of JSON-like data with every string redacted."""
    known = tuple(secrets)
    if isinstance(value, str):
        return text(value, known)
    if isinstance(value, Mapping):
        return {str(key): data(item, known) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [data(item, known) for item in value]
    return value
