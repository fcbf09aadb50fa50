"""Generated release records, odd but valid, beside `helm list` and `helm get`: the portal reads the same."""

from __future__ import annotations

import base64
import gzip
import json
import os
import random
import subprocess
from typing import Any

import pytest
import yaml

from anywhere.helm import found_releases, storage
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.client import KubernetesClient
from tests.charts.chart import find_helm
from tests.practice.session import Session

pytestmark = pytest.mark.ci

SEEDS = [0, 1, *(pytest.param(seed, marks=pytest.mark.release("upgrades")) for seed in range(2, 12))]
NAMES = ("web", "web-2", "web.v2", "1st", "a" * 53)
STATES = ("deployed", "deployed", "failed", "pending-upgrade", "pending-rollback", "uninstalling", "uninstalled")
VALUES = (None, {}, {"a": {"b": None}, "n": 10485760, "f": 0.5, "s": "0777", "ü": "😀\u2028<&>", "l": [{}, []]})
MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {}\n"
MANIFESTS = {  # with the names of their objects
    "": [],
    "---\n# Source: c/templates/empty.yaml\n# nothing\n": [],
    f"---\n{MAP.format('a')}---\n\n---\n{MAP.format('b')}...\n": ["a", "b"],
    f"---\n{MAP.format('a')}data:\n  k: |\n    ---\n    x\n".replace("\n", "\r\n"): ["a"],
    f"--- # note\n{MAP.format('a')}  labels: &l {{x: z}}\n  annotations: *l\nkind: ConfigMap\n": ["a"],
    '---\n{"apiVersion": "v1", "kind": "List", "items": [{"kind": "Secret", "metadata": {"name": "c"}}]}\n': ["c"],
}


def record_of(dice: random.Random, name: str, revision: int, status: str) -> dict[str, Any]:
    meta = {"apiVersion": dice.choice(["v1", "v2"]), "name": "c", "version": dice.choice(["1.0.0", "v2.1", "1.0.0+a"])}
    files = dice.choice([None, [], [{"name": "templates/empty.yaml", "data": None}]])
    hook = {"name": "h", "kind": "ConfigMap", "path": "c/templates/h.yaml", "manifest": MAP.format("h")}
    return {
        "name": name, "namespace": "default", "version": revision,
        "info": {"status": status, "deleted": "", "last_deployed": "2026-01-02T03:04:05.123456789+01:00"},
        "chart": {
            "metadata": meta | dice.choice([{}, {"appVersion": "1.10"}]), "lock": None, "templates": files,
            "values": dice.choice(VALUES), "schema": None, "files": None,
        },
        "config": dice.choice(VALUES), "manifest": dice.choice(list(MANIFESTS)), "hooks": dice.choice([None, [hook]]),
        **dice.choice([{}, {"apply_method": "ssa"}, {"of_a_later_helm": 1}]),
    }  # fmt: skip


def store(dice: random.Random, session: Session, kind: str, record: dict[str, Any]) -> None:
    """Store a record as Helm does, or as people leave it after a repair with base64, gzip and kubectl."""
    plain = json.dumps(record, ensure_ascii=dice.random() < 0.5, indent=dice.choice([None, 2])).encode()
    packed = dice.choice([gzip.compress(plain), plain, gzip.compress(plain[:9]) + gzip.compress(plain[9:])])
    text = dice.choice([base64.b64encode, base64.encodebytes])(packed)
    status = record["info"]["status"]
    labelled = dice.choice([status, "deployed"]) if status != "uninstalled" else status
    labels = {"owner": "helm", "name": record["name"], "version": str(record["version"]), "status": labelled}
    meta = {"name": storage.secret_name(record["name"], record["version"]), "labels": labels}
    data = (base64.b64encode(text) if kind == "secret" else text).decode()
    session.make(f"/api/v1/namespaces/default/{kind}s", {"metadata": meta, "data": {"release": data}})


@pytest.mark.parametrize("seed", SEEDS)
def test_releases_are_listed_and_read_as_helm_does(seed: int, session: Session, access: ClusterAccess) -> None:
    dice, kind = random.Random(seed), "configmap" if seed % 4 == 1 else "secret"
    for name in dice.sample(NAMES, 3):
        *older, newest = dice.choice([[1], [1, 2], [8, 9, 10], [2, 100]])
        for revision, status in [*((number, "superseded") for number in older), (newest, dice.choice(STATES))]:
            store(dice, session, kind, record_of(dice, name, revision, status))
    stranger = {"metadata": {"name": "stranger", "labels": {"owner": "helm"}}}
    session.make(f"/api/v1/namespaces/default/{kind}s", stranger)

    def helm(*arguments: str) -> str:
        command = [find_helm(), "--kubeconfig", str(session.kubeconfig), "-n", "default", *arguments]
        environment = {**os.environ, "HELM_DRIVER": kind}
        return subprocess.run(command, env=environment, capture_output=True, check=True, timeout=60).stdout.decode()

    listed = [one for one in json.loads(helm("list", "-o", "json")) if one["status"] != "uninstalled"]
    client = KubernetesClient(access)
    found = found_releases.list_releases(client)
    assert [(one.name, str(one.revision)) for one in found] == [(one["name"], one["revision"]) for one in listed]
    for release, row in zip(found, listed, strict=True):
        record = found_releases.read_record(client, release)
        chart = found_releases.chart_of(record)
        assert found_releases.status_of(record) == row["status"]
        assert (f"{chart.name}-{chart.version}", chart.app_version) == (row["chart"], row["app_version"])
        assert found_releases.values_of(record) == (json.loads(helm("get", "values", release.name, "-o", "json")) or {})
        manifest = helm("get", "manifest", release.name).removesuffix("\n")
        assert [obj["metadata"]["name"] for obj in storage.manifest_of(record)] == MANIFESTS[manifest]
        assert storage.hooks_of(record) == list(yaml.safe_load_all(helm("get", "hooks", release.name)))
