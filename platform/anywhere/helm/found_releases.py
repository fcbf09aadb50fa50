"""Existing Helm releases in a cluster, whoever installed them, read from Helm's storage."""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from anywhere.helm import storage
from anywhere.helm.gateway import OWNER_LABEL, UNINSTALLED
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import BadResponse, Forbidden
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.lib import helm_yaml

MAX_RECORDS = 50_000  # limit for listing; a cluster keeps ten records per release
SECRET, CONFIG_MAP = "Secret", "ConfigMap"  # where Helm keeps its records; HELM_DRIVER chooses
_SUBCHART = re.compile(r"(?m)^# Source: [^/\s]+/charts/([^/\s]+)/")


@dataclass(frozen=True)
class FoundRelease:
    """The newest revision of a release, as its labels describe it."""

    name: str
    namespace: str
    revision: int
    status: str
    owner: str
    changed_at: str
    stored_in: str = SECRET


@dataclass(frozen=True)
class StoredChart:
    """The chart that a release was installed from, without its subcharts: Helm stores only their names."""

    name: str
    version: str
    app_version: str
    subcharts: tuple[str, ...]
    files: Mapping[str, bytes] = field(repr=False)

    @property
    def templates(self) -> dict[str, bytes]:
        """Return the chart's template files."""
        return {path: data for path, data in self.files.items() if path.startswith("templates/")}


def list_releases(kubernetes: KubernetesGateway, namespace: str | None = None) -> list[FoundRelease]:
    """Return the releases of a cluster or namespace by name; only the labels of Helm's records are read."""
    found = _stored_in(kubernetes, SECRET, namespace)
    with suppress(Forbidden):
        found = _stored_in(kubernetes, CONFIG_MAP, namespace) | found
    return [found[place] for place in sorted(found) if found[place].status != UNINSTALLED]


def _stored_in(kubernetes: KubernetesGateway, kind: str, namespace: str | None) -> dict[tuple[str, str], FoundRelease]:
    known: dict[tuple[str, str], dict[int, Mapping[str, str]]] = {}
    for meta in _records(kubernetes, kind, namespace):
        labels = meta.get("labels") or {}
        if str(labels.get("version", "")).isdigit():
            place = str(meta.get("namespace", "")), str(labels.get("name", ""))
            known.setdefault(place, {})[int(labels["version"])] = labels
    return {place: _release(*place, revisions, kind) for place, revisions in known.items()}


def _release(namespace: str, name: str, revisions: Mapping[int, Mapping[str, str]], kind: str) -> FoundRelease:
    newest = max(revisions)
    labels = revisions[newest]
    changed_at = str(labels.get("modifiedAt") or labels.get("createdAt") or "")
    status = str(labels.get("status", ""))
    return FoundRelease(name, namespace, newest, status, storage.owner_of(revisions), changed_at, kind)


def _records(kubernetes: KubernetesGateway, kind: str, namespace: str | None) -> list[Mapping[str, Any]]:
    path = kinds.path(kind, namespace)
    rows: list[Mapping[str, Any]] = []
    query = {"labelSelector": "owner=helm", "limit": "500"}
    while True:
        page = kubernetes.request("GET", path, query=query, accept=storage.METADATA_LIST) or {}
        metas = (item.get("metadata") or {} for item in page.get("items") or [])
        rows += [{"namespace": meta.get("namespace", ""), "labels": meta.get("labels")} for meta in metas]
        token = (page.get("metadata") or {}).get("continue")
        if not token or len(rows) >= MAX_RECORDS:
            return rows
        query = {**query, "continue": token}


def read_record(kubernetes: KubernetesGateway, release: FoundRelease) -> Object:
    """Return Helm's record of a release's newest revision: chart, values and manifest."""
    name = storage.secret_name(release.name, release.revision)
    stored = kubernetes.get(Ref.named(release.stored_in, name, release.namespace))
    if release.stored_in == CONFIG_MAP:  # the same text, without the encoding that a Secret adds
        text = str((stored.get("data") or {}).get("release", ""))
        stored = {"data": {"release": base64.b64encode(text.encode())}}
    return storage.decode(stored)


def status_of(record: Mapping[str, Any]) -> str:
    """Return the status that Helm acts on; after a repair by hand, the label may have another."""
    return str((record.get("info") or {}).get("status") or "unknown")


def chart_of(record: Mapping[str, Any]) -> StoredChart:
    """Return the chart inside a record; BadResponse when it is not complete."""
    chart = record.get("chart") or {}
    meta = chart.get("metadata") or {}
    try:
        files = {
            str(one["name"]): base64.b64decode(one.get("data") or "")
            for part in ("templates", "files")
            for one in chart.get(part) or []
        }
        if chart.get("schema"):
            files["values.schema.json"] = base64.b64decode(chart["schema"])
        name, version = str(meta["name"]), str(meta["version"])
    except (KeyError, TypeError, binascii.Error, ValueError) as exc:
        raise BadResponse("The release's chart in the cluster cannot be read.", code="release.bad_record") from exc
    files["Chart.yaml"] = helm_yaml.to_yaml(
        {key: value for key, value in meta.items() if key != "dependencies"}
    ).encode()
    files["values.yaml"] = helm_yaml.to_yaml(chart.get("values") or {}).encode()
    return StoredChart(name, version, str(meta.get("appVersion") or ""), _subcharts(record, meta), files)


def _subcharts(record: Mapping[str, Any], meta: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the names of the subcharts; one that is not among the dependencies shows only in what it rendered."""
    hooks = (f"# Source: {hook.get('path')}" for hook in record.get("hooks") or [])
    rendered = _SUBCHART.findall("\n".join([str(record.get("manifest") or ""), *hooks]))
    return tuple(dict.fromkeys([*(str(one.get("name")) for one in meta.get("dependencies") or []), *rendered]))


def values_of(record: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that a release was given, secrets included: they stay in the worker."""
    return dict(record.get("config") or {})


def set_owner(kubernetes: KubernetesGateway, release: FoundRelease, owner: str) -> None:
    """Set the owner label on Helm's record of a release; the release's objects are not changed."""
    ref = Ref.named("Secret", storage.secret_name(release.name, release.revision), release.namespace)
    kubernetes.patch(ref, {"metadata": {"labels": {OWNER_LABEL: owner}}})
