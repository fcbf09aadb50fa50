"""Stub custom resource definitions for test clusters, without the validation of the real ones."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

Kubectl = Callable[..., str]
ANYTHING = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}


def definition(
    group: str, name: str, plural: str, scope: str = "Namespaced", versions: Sequence[str] = ("v1",)
) -> dict:
    """Return a CRD that accepts any fields and has a status subresource; the first version is the storage version."""
    return {
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {
            "name": f"{plural}.{group}", "annotations": {"api-approved.kubernetes.io": "unapproved, for tests"}
        },
        "spec": {
            "group": group, "scope": scope, "names": {"plural": plural, "kind": name},
            "versions": [
                {
                    "name": version, "served": True, "storage": version == versions[0],
                    "schema": {"openAPIV3Schema": ANYTHING}, "subresources": {"status": {}},
                }
                for version in versions
            ],
        },
    }  # fmt: skip


@contextmanager
def defined(kubectl: Kubectl, wanted: Sequence[dict]) -> Iterator[None]:
    """Install the missing CRDs and delete them afterwards; existing CRDs are left unchanged."""
    made = [one for one in wanted if not kubectl("get", "crd", one["metadata"]["name"], "-o", "name", check=False)]
    try:
        for one in made:
            kubectl("apply", "-f", "-", stdin=json.dumps(one))
        for one in made:
            kubectl("wait", "--for=condition=Established", f"crd/{one['metadata']['name']}", "--timeout=30s")
        yield
    finally:
        for one in made:
            kubectl("delete", "crd", one["metadata"]["name"], "--ignore-not-found")
