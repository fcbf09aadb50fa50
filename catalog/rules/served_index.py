"""The index.yaml that the portal serves. Helm parses it strictly, so entries contain only known fields."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

TEXTS = ("description", "home", "kubeVersion", "type")
LISTS = ("keywords", "sources")


class ServedVersion(NamedTuple):
    """A version with its Chart.yaml; `created` is in RFC 3339."""

    name: str
    version: str
    app_version: str
    digest: str
    created: str
    is_deprecated: bool
    chart: Mapping[str, Any]


def file_name(name: str, version: str) -> str:
    """Return Helm's file name for a chart archive."""
    return f"{name}-{version}.tgz"


def index(versions: Iterable[ServedVersion]) -> dict[str, Any]:
    """Return the index of the versions, with relative archive URLs. The same versions always yield the same index."""
    entries: dict[str, list[dict[str, Any]]] = {}
    newest = ""
    for one in versions:
        entries.setdefault(one.name, []).append(_entry(one))
        newest = max(newest, one.created)
    return {"apiVersion": "v1", "entries": entries} | ({"generated": newest} if newest else {})


def _entry(one: ServedVersion) -> dict[str, Any]:
    chart = one.chart
    texts = {key: str(chart[key]) for key in TEXTS if chart.get(key)}
    lists = {key: [str(item) for item in chart[key]] for key in LISTS if isinstance(chart.get(key), list)}
    return {
        "apiVersion": str(chart.get("apiVersion") or "v1"),
        "name": one.name,
        "version": one.version,
        **({"appVersion": one.app_version} if one.app_version else {}),
        **texts,
        **lists,
        **({"deprecated": True} if one.is_deprecated else {}),
        "created": one.created,
        "digest": one.digest,
        "urls": [file_name(one.name, one.version)],
    }
