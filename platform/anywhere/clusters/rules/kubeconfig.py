"""Parse a kubeconfig into a record: server, CA, and a token or a client certificate. Everything else is refused.

`read` returns the document with its contexts; `Document.choose` returns the record of one context. Nothing is executed,
no file is opened, no name is resolved.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from anywhere.clusters.errors import KubeconfigRefused
from anywhere.clusters.rules import kubeconfig_text
from anywhere.clusters.rules.kubeconfig_record import Context, Kubeconfig, record, refuse, text_of
from anywhere.clusters.rules.kubeconfig_text import EXPORT_HINT
from anywhere.lib.addresses import AddressPolicy

MAX_ENTRIES = 2000
MAX_NAME = 500
MOST_NAMED = 10
_KNOWN_TOP = frozenset({"apiVersion", "kind", "clusters", "users", "contexts", "current-context"})
_KNOWN_CLUSTER = frozenset(
    {"server", "certificate-authority-data", "certificate-authority", "insecure-skip-tls-verify", "proxy-url"}
    | {"tls-server-name"}
)
_KNOWN_USER = frozenset(
    {"token", "tokenFile", "client-certificate-data", "client-certificate", "client-key-data", "client-key"}
    | {"exec", "auth-provider", "username", "password", "as", "as-groups", "as-uid", "as-user-extra"}
)


@dataclass(frozen=True)
class Document:
    """A parsed kubeconfig: its contexts, and the keys that were ignored."""

    contexts: tuple[Context, ...]
    current_context: str
    dropped: tuple[str, ...]
    _clusters: Mapping[str, Mapping[str, Any]] = field(repr=False)
    _users: Mapping[str, Mapping[str, Any]] = field(repr=False)

    def chosen_name(self, wanted: str | None) -> str | None:
        """Return the context that applies: the wanted one, else the current one, else the only one, else None."""
        if wanted:
            return wanted
        if self.current_context:
            return self.current_context
        return self.contexts[0].name if len(self.contexts) == 1 else None

    def choose(
        self,
        wanted: str | None = None,
        *,
        now: datetime,
        policy: AddressPolicy | None = None,
        allow_insecure_tls: bool = False,
    ) -> Kubeconfig:
        """Return the record of one context; KubeconfigRefused or AddressRefused says why it is not accepted."""
        context = self._context(self.chosen_name(wanted))
        cluster, user = self._clusters.get(context.cluster), self._users.get(context.user)
        for kind, name, entry in (("cluster", context.cluster, cluster), ("user", context.user, user)):
            if entry is None:
                raise self._refused(
                    "dangling_reference",
                    f"The context {context.name} names the {kind} {name!r}, which the kubeconfig does not have.",
                )
        try:
            return record(
                context,
                cluster or {},
                user or {},
                dropped=self.dropped,
                now=now,
                policy=policy or AddressPolicy(),
                allow_insecure_tls=allow_insecure_tls,
            )
        except KubeconfigRefused as refused:
            refused.extra.setdefault("contexts", [vars(one) for one in self.contexts])
            raise

    def _context(self, name: str | None) -> Context:
        if name is None:
            raise self._refused(
                "context_required", f"The kubeconfig has several contexts and no current one. {self._choices()}"
            )
        for context in self.contexts:
            if context.name == name:
                return context
        raise self._refused("context_unknown", f"The kubeconfig has no context {name[:MAX_NAME]!r}. {self._choices()}")

    def _choices(self) -> str:
        more = f" and {len(self.contexts) - MOST_NAMED} more" if len(self.contexts) > MOST_NAMED else ""
        return f"Choose one of {', '.join(one.name for one in self.contexts[:MOST_NAMED])}{more}."

    def _refused(self, reason: str, detail: str) -> KubeconfigRefused:
        return refuse(reason, detail, "context", contexts=[vars(one) for one in self.contexts])


def parse(
    text: str | bytes,
    context: str | None = None,
    *,
    now: datetime,
    policy: AddressPolicy | None = None,
    allow_insecure_tls: bool = False,
) -> Kubeconfig:
    """Return the record of one context of a kubeconfig text; see `read` and `Document.choose` for what is refused."""
    return read(text).choose(context, now=now, policy=policy, allow_insecure_tls=allow_insecure_tls)


def read(text: str | bytes) -> Document:
    """Parse a kubeconfig into a Document, validating its size, characters, YAML features and structure."""
    document = kubeconfig_text.load(text)
    if not isinstance(document, dict):
        raise refuse("not_a_kubeconfig", f"The text is not a kubeconfig: it has no clusters. {EXPORT_HINT}")
    if document.get("kind") == "Secret":
        raise refuse(
            "not_a_kubeconfig", "The text is a Secret. Use only the value under data that holds the kubeconfig."
        )
    if (document.get("kind") or "Config") != "Config" or not isinstance(document.get("clusters"), list):
        raise refuse("not_a_kubeconfig", f"The text is not a kubeconfig with a list of clusters. {EXPORT_HINT}")
    dropped = [key[:100] for key in document if key not in _KNOWN_TOP]
    clusters = _entries(document, "clusters", "cluster", _KNOWN_CLUSTER, dropped)
    users = _entries(document, "users", "user", _KNOWN_USER, dropped)
    contexts = _entries(document, "contexts", "context", frozenset({"cluster", "user", "namespace"}), dropped)
    lines = [
        Context(
            name=name,
            cluster=text_of(entry, "cluster", f"contexts[{name}]")[:MAX_NAME],  # an alias repeats a text at no cost
            user=text_of(entry, "user", f"contexts[{name}]")[:MAX_NAME],
            namespace=text_of(entry, "namespace", f"contexts[{name}]")[:MAX_NAME],
            server=text_of(clusters.get(text_of(entry, "cluster", name), {}), "server", name)[:MAX_NAME],
        )
        for name, entry in contexts.items()
    ]
    if not lines:
        raise refuse(
            "no_context", "The kubeconfig has no context, so nothing says which user belongs to which cluster."
        )
    current = document.get("current-context")
    return Document(
        contexts=tuple(lines),
        current_context=current if isinstance(current, str) else "",
        dropped=tuple(dict.fromkeys(dropped)),
        _clusters=clusters,
        _users=users,
    )


def _entries(
    document: Mapping[str, Any], plural: str, inner: str, known: frozenset[str], dropped: list[str]
) -> dict[str, Mapping[str, Any]]:
    entries = document.get(plural) or []
    if not isinstance(entries, list) or len(entries) > MAX_ENTRIES:
        raise refuse(
            "not_a_kubeconfig", f"{plural} must be a list of at most {MAX_ENTRIES} entries. {EXPORT_HINT}", plural
        )
    found: dict[str, Mapping[str, Any]] = {}
    for entry in entries:
        if entry is None or (isinstance(entry, dict) and not entry.get("name")):
            continue  # nothing can refer to it
        name = entry["name"] if isinstance(entry, dict) else None
        body = entry.get(inner) if isinstance(entry, dict) else None
        if not isinstance(name, str) or not isinstance(body, dict | None) or len(name) > MAX_NAME:
            raise refuse("not_a_kubeconfig", f"An entry of {plural} has no name, or no {inner}.", plural)
        if name in found:
            raise refuse("duplicate_name", f"{plural} has two entries named {name!r}.", plural)
        dropped += [f"{plural}[].{key[:100]}" for key in entry if key not in {"name", inner}]
        dropped += [f"{plural}[].{inner}.{key[:100]}" for key in body or {} if key not in known]
        found[name] = body or {}
    return found
