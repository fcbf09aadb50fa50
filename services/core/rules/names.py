"""Names of services and namespaces: what Kubernetes and Helm accept, and suggestions."""

from __future__ import annotations

import re
from collections.abc import Container
from itertools import count

from anywhere.clusters.rules.access import METRICS_NAMESPACE

# A release name goes into labels and object names with suffixes, so Helm allows 53 characters; a namespace 63.
NAME_LIMIT, NAMESPACE_LIMIT = 53, 63
_LABEL = re.compile(r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
# Charts write names unquoted, and YAML parses these as booleans, null or numbers.
_NO_TEXT = re.compile(r"^(y|n|yes|no|on|off|true|false|null|[0-9]+|[0-9]+e[0-9]+|0x[0-9a-f]+|0o?[0-7]+)$")
MONITORING = ("anywhere", "monitoring")  # provider and package
_RESERVED = frozenset({"kube-system", "kube-public", "kube-node-lease", "anywhere-system"})


def problem_with_name(name: str, limit: int = NAME_LIMIT) -> str | None:
    """Return a sentence that says what is wrong with a name, or None when it can be used."""
    if not name:
        return "Enter a name."
    if len(name) > limit:
        return f"At most {limit} characters; this has {len(name)}."
    if not _LABEL.fullmatch(name):
        return "Use lowercase letters, digits and hyphens; begin and end with a letter or digit."
    if name[0].isdigit():
        return "Begin with a letter."
    return _problem_with_yaml(name)


def _problem_with_yaml(name: str) -> str | None:
    if _NO_TEXT.match(name):
        return f"Charts would read {name} as a number or as yes or no, not as a name. Choose another."
    return None


def problem_with_namespace(namespace: str) -> str | None:
    """Return a sentence that says what is wrong with a namespace, or None when it can be used."""
    if namespace in _RESERVED:
        return f"{namespace} is a system namespace. Choose another."
    if not namespace or len(namespace) > NAMESPACE_LIMIT or not _LABEL.fullmatch(namespace):
        return "Use up to 63 lowercase letters, digits and hyphens; begin and end with a letter or digit."
    return _problem_with_yaml(namespace)


def required_namespace(provider: str, package: str) -> str:
    """Return the only namespace in which a package works, or ""."""
    return METRICS_NAMESPACE if (provider, package) == MONITORING else ""


def problem_with_place(provider: str, package: str, namespace: str) -> str | None:
    """Return why a package does not work in a namespace, or None."""
    if required_namespace(provider, package) in ("", namespace):
        return None
    return (
        f"Monitoring works only in the namespace {METRICS_NAMESPACE}: only there may it read nodes and pods. "
        "Install it there, as Install monitoring on the cluster's page and `anywhere clusters monitoring --install` do."
    )


def problem_with_install(provider: str, package: str, name: str, namespace: str) -> tuple[str, str] | None:
    """Return the field of a new service that cannot be used and why, or None."""
    if problem := problem_with_name(name):
        return "name", problem
    if problem := problem_with_namespace(namespace) or problem_with_place(provider, package, namespace):
        return "namespace", problem
    return None


def is_reserved(namespace: str) -> bool:
    """Return whether a namespace belongs to the cluster itself, or to the portal's account there."""
    return namespace in _RESERVED


def suggest(package: str, taken: Container[str]) -> str:
    """Return a free name for a new service of a package: "postgresql", "postgresql-2", …"""
    base = package[: NAME_LIMIT - 4].rstrip("-")
    if base not in taken:
        return base
    return next(name for number in count(2) if (name := f"{base}-{number}") not in taken)
