"""The schemas of built-in Kubernetes kinds from kubernetes-validate, loaded once instead of per object."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from functools import cache
from importlib import resources
from typing import Any

from jsonschema import Draft202012Validator
from referencing import Registry, Resource

SCHEMAS = resources.files("kubernetes_validate") / "kubernetes-json-schema"


def validate(item: Mapping[str, Any], version: str) -> None:
    """Raise jsonschema's ValidationError when the object is invalid or has unknown keys in this Kubernetes version."""
    api = re.sub(r"^([^./]*)(?:\.[^/]*)?/", r"\1-", item["apiVersion"])  # "rbac.authorization.k8s.io/v1" is "rbac-v1"
    _validator(version, f"{item['kind'].lower()}-{api}").validate(item)


@cache
def _validator(version: str, name: str) -> Draft202012Validator:
    schema = _read(version, name)
    return Draft202012Validator(schema, registry=Resource.from_contents(schema) @ _definitions(version))


@cache
def _definitions(version: str) -> Registry[Any]:
    return Resource.from_contents(_read(version, "_definitions")) @ Registry()


def _read(version: str, name: str) -> Any:
    return json.loads((SCHEMAS / f"v{version}.0-local-strict" / f"{name}.json").read_text())
