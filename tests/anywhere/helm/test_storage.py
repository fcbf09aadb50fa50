"""Helm's release records are parsed defensively, because they come from untrusted clusters."""

from __future__ import annotations

import base64
import gzip
import json
from typing import Any

import pytest

from anywhere.helm import storage
from anywhere.kubernetes.errors import BadResponse, TooLarge
from anywhere.lib import helm_yaml
from tests.support.helm_values import GOOD_FILES, as_json

RECORD = {
    "name": "web",
    "namespace": "shop",
    "version": 3,
    "info": {"status": "deployed", "last_deployed": "2026-11-21T10:00:00Z", "description": "Upgrade complete"},
    "chart": {"metadata": {"name": "web", "version": "1.2.0", "appVersion": "17"}},
    "manifest": "---\n# Source: a\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\n",
    "hooks": [{"name": "h", "manifest": "apiVersion: v1\nkind: Pod\nmetadata: {name: h}\n"}],
}


def _secret(inner: bytes) -> dict[str, Any]:
    return {"data": {"release": base64.b64encode(base64.b64encode(inner)).decode()}}


def test_a_record_survives_being_written_and_read() -> None:
    record = storage.decode({"data": {"release": storage.encode(RECORD)}})
    assert record == RECORD
    release = storage.release_of(record)
    assert (release.chart, release.app_version, release.revision, release.status) == ("web-1.2.0", "17", 3, "deployed")
    assert [one["kind"] for one in storage.manifest_of(record)] == ["ConfigMap"]
    assert [one["kind"] for one in storage.hooks_of(record)] == ["Pod"]


def test_a_record_of_an_old_helm_without_compression_is_read() -> None:
    assert storage.decode(_secret(json.dumps(RECORD).encode())) == RECORD


@pytest.mark.parametrize(
    "secret",
    [
        {}, {"data": None}, {"data": {"release": "%%%"}}, {"data": {"release": 7}}, _secret(b"not json"),
        _secret(b"[1, 2]"), _secret(b"\x1f\x8b broken"), _secret(b"[" * 100_000),
        {"data": {"release": base64.b64encode(b"%%").decode()}},
    ],
)  # fmt: skip
def test_a_malformed_release_record_is_a_bad_response(secret: dict[str, Any]) -> None:
    with pytest.raises(BadResponse):
        storage.decode(secret)


def test_a_record_that_decompresses_beyond_the_limit_is_refused() -> None:
    with pytest.raises(TooLarge):
        storage.decode(_secret(gzip.compress(b" " * (storage.MAX_RECORD + 10))))


def test_lists_are_flattened_and_empty_documents_skipped() -> None:
    text = "---\n---\napiVersion: v1\nkind: List\nitems: [{kind: Pod}, {kind: Service}]\n---\nkind: Secret\n"
    assert [one["kind"] for one in storage.documents(text)] == ["Pod", "Service", "Secret"]


@pytest.mark.parametrize(
    "text", ["- a\n", "text", "a: [", "a: *nowhere", "!!python/object/apply:os.system [id]", "a: 1\na", "a: .nan"]
)
def test_a_malformed_manifest_is_refused(text: str) -> None:
    with pytest.raises(BadResponse):
        storage.documents(text)


@pytest.mark.parametrize("case", GOOD_FILES)
def test_a_manifest_is_read_as_kubernetes_reads_it(case: dict[str, Any]) -> None:
    found: dict[str, Any] = {}
    for document in storage.documents(case["text"]):
        helm_yaml.merge_values(found, document)
    assert as_json(found) == as_json(case["values"])


def test_a_yaml_alias_bomb_is_refused() -> None:
    bomb = "a: &a [x, x, x, x, x, x, x, x, x]\n" + "".join(
        f"{key}: &{key} [{', '.join([f'*{before}'] * 9)}]\n" for before, key in zip("abcdefgh", "bcdefghi", strict=True)
    )
    with pytest.raises(TooLarge):
        storage.documents(bomb)


def test_claims_are_marked_as_kept_and_all_else_stays_as_it_is_written() -> None:
    rest = "---\n# Source: a\napiVersion: v1\nkind: Secret\nstringData: {a: 0123, b: 'PersistentVolumeClaim'}\n"
    claim = "kind: PersistentVolumeClaim\nmetadata: {name: data, annotations: {a: '1'}}\n"
    marked = storage.with_kept_claims(rest + "--- \n" + claim + rest)
    assert (marked.startswith(rest), marked.endswith(rest)) == (True, True)
    _, kept, _ = storage.documents(marked)
    assert kept["metadata"]["annotations"] == {"a": "1", "helm.sh/resource-policy": "keep"}
    assert storage.with_kept_claims(marked) == marked


def test_claims_inside_a_list_become_documents_of_their_own_for_helm_reads_no_marks_inside() -> None:
    items = "[{kind: PersistentVolumeClaim, metadata: {name: data}}, {kind: Secret, metadata: {name: a}}]"
    marked = storage.with_kept_claims(f"---\napiVersion: v1\nkind: List\nitems: {items}\n")
    assert marked.count("---\n") == 2 and "List" not in marked
    assert [(one["kind"], storage.is_kept(one)) for one in storage.documents(marked)] == [
        ("PersistentVolumeClaim", True), ("Secret", False),
    ]  # fmt: skip
