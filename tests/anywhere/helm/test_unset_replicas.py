"""The replica count, and nothing else, is removed from the manifests that Helm applies."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from anywhere.clusters.gateways import connect
from anywhere.helm.gateway import ReleaseRequest
from anywhere.helm.unset_replicas import without_replicas
from anywhere.kubernetes.access import ClusterAccess
from tests.practice.session import Session

SPECS = {
    "in a block": "\n  replicas: 3  # three\n  paused: false\n",
    "last in a block": "\n  paused: false\n  replicas: 3\n",
    "after a mapping": "\n  selector:\n    matchLabels: {a: ü}\n  replicas: 3\n",
    "in braces": " {replicas: 3, paused: false}\n",
    "last in braces": " {paused: false, replicas: 3}\n",
}


@pytest.mark.parametrize("spec", SPECS.values(), ids=SPECS.keys())
def test_only_spec_replicas_of_the_named_workloads_is_removed(spec: str) -> None:
    text = f"kind: Deployment\nmetadata: {{name: web}}\nspec:{spec}"
    other = f"---\nkind: Deployment\nmetadata: {{name: api, annotations: {{time: 22:30, smile: 😀}}}}\nspec:{spec}"
    changed = without_replicas(text + other, {"Deployment/web", "StatefulSet/api"})
    assert changed.endswith(other)
    first, _ = yaml.safe_load_all(changed)
    whole = yaml.safe_load(text)
    del whole["spec"]["replicas"]
    assert first == whole


def test_helm_applies_a_release_without_spec_replicas(
    access: ClusterAccess, places: Path, chart: Path, session: Session
) -> None:
    session.make("/api/v1/namespaces", {"metadata": {"name": "shop"}})
    with connect(access) as gateways:
        request = ReleaseRequest("web", "shop", chart, unset_replicas=frozenset({("Deployment", "web")}))
        gateways.helm.install_or_upgrade(request)
        (deployment,) = gateways.helm.manifest("web", "shop")
    assert "replicas" not in deployment["spec"] and deployment["spec"]["template"]
