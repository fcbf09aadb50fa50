"""Derive a definition for a chart without package.yaml from Chart.yaml, values.yaml and the rendered objects."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any
from urllib.parse import urlsplit

from anywhere.kubernetes.kinds import REPLICATED, pod_count
from anywhere.kubernetes.objects import hook_events
from catalog.rules import card
from catalog.rules.derived_form import REPLICA_KEYS, is_count
from catalog.rules.requests import workload_kinds


def definition_of(metadata: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a definition built from the chart's metadata, with one plan: the chart's default values."""
    name = str(metadata["name"])
    requires: dict[str, Any] = {}
    if isinstance(metadata.get("kubeVersion"), str):
        requires["kubernetes"] = metadata["kubeVersion"]
    summary = " ".join(str(metadata.get("description") or f"The chart {name}.").split())
    return {
        "apiVersion": "anywhere/v1",
        "title": card.title(name, metadata),
        "summary": summary[:300],
        "category": card.category(name, metadata),
        "keywords": [str(keyword)[:40] for keyword in _list(metadata.get("keywords"))[:20]],
        "license": card.license_of(metadata),
        "links": _links(metadata),
        "maintainer": _maintainer(metadata),
        "plans": [
            {
                "name": "default",
                "title": "Default",
                "summary": "The chart's own values.",
                "values": {},
                "recommended": True,
            }
        ],
        "requires": requires,
        "creates": [],
        "scaling": [],
        "guards": [],
        "volumes": [],
        "endpoints": [],
        "snippets": [],
        "derived": True,
    }


def _list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []


def _links(metadata: Mapping[str, Any]) -> list[dict[str, str]]:
    wanted = [("Website", metadata.get("home")), *(("Source", url) for url in _list(metadata.get("sources"))[:3])]
    return [{"title": title, "url": url} for title, url in wanted if isinstance(url, str) and is_link(url)]


def is_link(url: str) -> bool:
    """Return whether the URL is safe to show as a link: https, with a host and without credentials."""
    try:
        parts = urlsplit(url)
        return parts.scheme == "https" and bool(parts.hostname) and "@" not in parts.netloc and len(url) <= 500
    except ValueError:
        return False


def _maintainer(metadata: Mapping[str, Any]) -> str:
    for entry in _list(metadata.get("maintainers")):
        if isinstance(entry, Mapping) and isinstance(entry.get("name"), str):
            return entry["name"][:80]
    return ""


def complete(
    definition: Mapping[str, Any], values: Mapping[str, Any], objects: Iterable[Mapping[str, Any]]
) -> dict[str, Any]:
    """Return a derived definition with what the rendered objects show: what is created, and whether it scales."""
    result = dict(definition)
    rendered = list(objects)
    counts: dict[str, int] = {}
    for obj in rendered:
        if not any("test" in event for event in hook_events(obj)):  # test hooks run only on request
            counts[str(obj.get("kind"))] = counts.get(str(obj.get("kind")), 0) + 1
    result["creates"] = [f"{count} {kind if count == 1 else _plural(kind)}" for kind, count in sorted(counts.items())]
    kinds = workload_kinds(rendered)
    # A chart may have a number of replicas that it does not use yet.
    numbers = {pod_count(obj) for obj in rendered if obj.get("kind") in REPLICATED}
    path = next((path for path in REPLICA_KEYS if is_count(values.get(path)) and values[path] in numbers), None)
    if path:
        keeps_data = "StatefulSet" in kinds
        entry = {"component": "replicas", "title": "Replicas", "path": path, "minimum": 1, "maximum": 20, "out": "free"}
        entry["in"] = "refused" if keeps_data else "free"
        if keeps_data:
            entry["reason"] = "The chart does not say whether its data survive with fewer replicas."
        result["scaling"] = [entry]
    return result


def _plural(kind: str) -> str:
    """Return the plural of a kind: Services, Ingresses, NetworkPolicies."""
    if kind.endswith("cy"):
        return f"{kind[:-1]}ies"
    return f"{kind}es" if kind.endswith("ss") else f"{kind}s"
