"""The values of a copied service in its new namespace. Pure."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from catalog.rules.values import find, put
from services.core.rules.network.binding_names import is_binding_of, qualified
from services.core.rules.values import logins
from services.core.rules.values.edits import is_removed, patched

_QUEUE_BINDINGS = ("kafka", "nats", "rabbitmq", "redis")
_QUEUE_KEYWORDS = {"queue", "message queue", "message broker"}
_HOST = re.compile(r"(?<![a-z0-9-])([a-z0-9-]+)\.([a-z0-9-]+)(?=\.svc\b|[^a-z0-9.-]|$)")


@dataclass(frozen=True)
class Original:
    """A service of the source environment; `secret` is the name of its binding Secret."""

    namespace: str
    name: str
    secret: str


@dataclass(frozen=True)
class Relocation:
    """The services that get a copy in `namespace`, and those whose originals the copies use.

    `urls` has the URL of each copy by that of its original.
    """

    namespace: str
    copied: Sequence[Original]
    shared: Sequence[Original]
    urls: Mapping[str, str] = field(default_factory=dict)

    def text(self, text: str, home: str) -> str:
        """Return a text of a service in `home` so that its bindings and addresses lead to the copies."""
        name, _, namespace = text.partition(".")
        for one in self.shared:
            if one.namespace == (namespace or home) and is_binding_of(one.secret, name):
                return qualified(name, one.namespace)
        for one in self.copied:
            if one.namespace == namespace and is_binding_of(one.secret, name):
                return name
            if text == f"{one.namespace}/{one.name}":
                return f"{self.namespace}/{one.name}"
        for old, new in self.urls.items():
            host = new.partition("://")[2]
            text = naming(old).sub(lambda found: new if found[1] else host, text)  # noqa: B023
        return _HOST.sub(self._host, text)

    def _host(self, found: re.Match[str]) -> str:
        def is_among(services: Sequence[Original]) -> bool:
            return any(found[2] == one.namespace and f"{found[1]}-".startswith(f"{one.name}-") for one in services)

        return f"{found[1]}.{self.namespace}" if is_among(self.copied) and not is_among(self.shared) else found[0]

    def values(self, values: Mapping[str, Any], home: str) -> dict[str, Any]:
        """Return the values of a service in `home`. Of its logins, those of copied apps stay, as if never rotated."""
        moved: dict[str, Any] = _with_texts(values, lambda text: self.text(text, home))
        own = {
            user: {key: entry[key] for key in ("app", "database") if key in entry}
            for user, entry in logins.entries(moved).items()
            if entry.get("app", "").startswith(f"{self.namespace}/")
        }
        if logins.entries(moved):
            del moved[logins.LOGINS]
        return moved | ({logins.LOGINS: own} if own else {})


def naming(url: str) -> re.Pattern[str]:
    """Return the pattern for the host of a URL, with or without a scheme, but not as part of another name."""
    return re.compile(rf"(https?://)?(?<![@\w.-]){re.escape(url.partition('://')[2])}(?![\w-]|\.\w)")


def _with_texts(node: Any, change: Callable[[str], str]) -> Any:
    if isinstance(node, Mapping):
        return {key: _with_texts(value, change) for key, value in node.items()}
    if isinstance(node, list):
        return [_with_texts(value, change) for value in node]
    return change(node) if isinstance(node, str) else node


def without_runs(definition: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values without schedules, whose runs may send mail or bills. A job runs only when asked to."""
    runs = definition.get("runs") or {}
    if path := runs.get("commands") or runs.get("cron"):
        values = patched(values, put({}, path, None)) if find(values, path) else values
    return {**values, **({"runOnChange": "never"} if "cron" in runs else {})}


def is_queue(definition: Mapping[str, Any]) -> bool:
    """Return whether a package's data may be jobs that wait for a worker, by its binding's type or its keywords."""
    has_keyword = _QUEUE_KEYWORDS & set(definition.get("keywords") or ())
    return bool(has_keyword) or find(definition, "binding.type") in _QUEUE_BINDINGS


def with_patch(
    values: Mapping[str, Any], secrets: Mapping[str, str], patch: Mapping[str, Any]
) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the values with a merge patch, and the secrets that it neither removes nor replaces."""
    kept = {path: text for path, text in secrets.items() if not is_removed(patch, path) and find(patch, path) is None}
    return patched(values, patch), kept
