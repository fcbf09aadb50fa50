"""Helm's storage: one Secret per revision, base64 of gzipped JSON. Read without helm, and repaired when stuck."""

from __future__ import annotations

import base64
import binascii
import gzip
import io
import json
import re
from collections.abc import Mapping
from typing import Any

from anywhere.helm.gateway import OWNER_LABEL, Explanation, Release
from anywhere.kubernetes.errors import BadResponse, TooLarge
from anywhere.kubernetes.gateway import Object
from anywhere.lib import helm_yaml, redact

MAX_RECORD = 32 * 1024 * 1024
LIMITS = helm_yaml.YamlLimits(size=MAX_RECORD, values=500_000, depth=200)
METADATA_LIST = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json"
RESOURCE_POLICY = "helm.sh/resource-policy"
CLAIM = "PersistentVolumeClaim"
_SEPARATOR = re.compile(r"(?m)^(?=---)")  # Helm splits a manifest at every line that starts with ---
_MARKER = re.compile(r"\A---[ \t]*")
_TEMPLATE = re.compile(r"(?m)^# Source: (\S+)")


def secret_name(release: str, revision: int) -> str:
    """Return the name of the Secret that holds a revision."""
    return f"sh.helm.release.v1.{release}.v{revision}"


def owner_of(known: Mapping[int, Mapping[str, str]]) -> str:
    """Return the newest owner label among a release's records: a manual rollback restores older labels."""
    return next((known[n][OWNER_LABEL] for n in sorted(known, reverse=True) if known[n].get(OWNER_LABEL)), "")


def decode(secret: Mapping[str, Any]) -> Object:
    """Return the release record inside a storage Secret; BadResponse when it is not one."""
    try:
        outer = base64.b64decode((secret.get("data") or {})["release"], validate=True)
        packed = base64.b64decode(outer.translate(None, b"\r\n"), validate=True)  # as Go: `base64` wraps lines
        if packed[:2] == b"\x1f\x8b":
            with gzip.GzipFile(fileobj=io.BytesIO(packed)) as file:
                packed = file.read(MAX_RECORD + 1)
        if len(packed) > MAX_RECORD:
            raise TooLarge("The release's record in the cluster is too large.")
        record = json.loads(packed)
    except (KeyError, TypeError, ValueError, binascii.Error, EOFError, OSError, RecursionError) as exc:
        raise BadResponse("The release's record in the cluster cannot be read.", code="release.bad_record") from exc
    if not isinstance(record, dict):
        raise BadResponse("The release's record in the cluster cannot be read.", code="release.bad_record")
    return record


def encode(record: Mapping[str, Any]) -> str:
    """Encode a record for `data.release` of a storage Secret."""
    packed = gzip.compress(json.dumps(record, separators=(",", ":")).encode(), mtime=0)
    return base64.b64encode(base64.b64encode(packed)).decode()


def release_of(record: Mapping[str, Any], owner: str = "") -> Release:
    """Return the release that a record describes; its owner is in the Secret's labels, not in the record."""
    info = record.get("info") or {}
    meta = (record.get("chart") or {}).get("metadata") or {}
    return Release(
        name=str(record.get("name", "")),
        namespace=str(record.get("namespace", "")),
        revision=int(record.get("version") or 0),
        status=str(info.get("status", "unknown")),
        chart=f"{meta.get('name', '')}-{meta.get('version', '')}",
        app_version=str(meta.get("appVersion", "")),
        updated=str(info.get("last_deployed", "")),
        description=redact.text(str(info.get("description", "")), limit=500),
        owner=owner,
    )


def documents(text: str | bytes) -> list[Object]:
    """Return the objects of a YAML stream, parsed as Kubernetes does, with List objects flattened.

    Raise BadResponse for any other content.
    """
    found: list[Object] = []
    try:
        for document in helm_yaml.load_all(text_of(text), limits=LIMITS, warnings=[]):
            if document is None:
                continue
            if not isinstance(document, dict):
                raise BadResponse("The manifest has an entry that is not an object.", code="chart.bad_manifest")
            if str(document.get("kind", "")).endswith("List") and isinstance(document.get("items"), list):
                found += [item for item in document["items"] if isinstance(item, dict)]
            else:
                found.append(document)
    except helm_yaml.BadYaml as exc:
        if exc.code == "yaml.unsafe":
            raise TooLarge("An object of the manifest is too large.", code="chart.manifest_too_large") from exc
        raise BadResponse(f"The manifest is not YAML that can be read. {exc}", code="chart.bad_manifest") from exc
    return found


def text_of(manifest: str | bytes) -> str:
    """Return a manifest as text; raise BadResponse when it is not UTF-8."""
    try:
        return manifest if isinstance(manifest, str) else manifest.decode()
    except UnicodeDecodeError as exc:
        raise BadResponse("The manifest is not UTF-8.", code="chart.bad_manifest") from exc


def manifest_of(record: Mapping[str, Any]) -> list[Object]:
    """Return the objects of a record without its hooks."""
    return documents(str(record.get("manifest") or ""))


def explanation_of(record: Mapping[str, Any]) -> Explanation:
    """Return a record's usage information; Helm names the source template in a comment above each document."""
    own: list[Object] = []
    inner: list[Object] = []
    for part in _SEPARATOR.split(str(record.get("manifest") or "")):
        template = _TEMPLATE.search(part)
        (inner if template and "/charts/" in template[1] else own).extend(documents(_MARKER.sub("", part)))
    return Explanation(own, inner, str((record.get("info") or {}).get("notes") or ""))


def hooks_of(record: Mapping[str, Any]) -> list[Object]:
    """Return the hook objects of a record."""
    return [obj for hook in record.get("hooks") or [] for obj in documents(str(hook.get("manifest") or ""))]


def is_kept(obj: Mapping[str, Any]) -> bool:
    """Return whether Helm leaves an object of a manifest in the cluster when it uninstalls."""
    annotations = (obj.get("metadata") or {}).get("annotations") or {}
    return str(annotations.get(RESOURCE_POLICY) or "").strip().lower() == "keep"


def with_kept_claims(manifest: str) -> str:
    """Return the manifest with each volume claim marked as kept; every other document stays as it is written."""
    return "".join(_kept(part) if "PersistentVolumeClaim" in part else part for part in _SEPARATOR.split(manifest))


def _kept(part: str) -> str:
    """Return a document with its claims marked as kept; a List is split into documents so that Helm sees the marks."""
    objects = documents(_MARKER.sub("", part))
    if all(is_kept(obj) for obj in objects if obj.get("kind") == CLAIM):
        return part
    for obj in objects:
        if obj.get("kind") == CLAIM:
            meta = obj["metadata"] = obj.get("metadata") or {}
            meta["annotations"] = (meta.get("annotations") or {}) | {RESOURCE_POLICY: "keep"}
    return "".join(f"---\n{json.dumps(obj, ensure_ascii=False)}\n" for obj in objects)
