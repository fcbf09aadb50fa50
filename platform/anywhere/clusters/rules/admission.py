"""Further permissions that an administrator applies for the portal, with admission policies that confine them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import yaml

from anywhere.clusters.rules.access import LABELS, SYSTEM_NAMESPACE, AccessRequest, make_binding, make_object

Object = dict[str, Any]
Account = tuple[str, str]  # namespace and name of the portal's service account


def matching(group: str, resource: str, operations: Sequence[str]) -> Object:
    """Return the constraints of a policy for one resource."""
    rule = {"apiGroups": [group], "apiVersions": ["v1"], "resources": [resource], "operations": list(operations)}
    return {"resourceRules": [rule]}


def policy(name: str, spec: Object, checks: Mapping[str, str]) -> list[Object]:
    """Return a policy and its binding; `checks` has each refusal with the CEL expression that must hold."""
    validations = [{"expression": cel, "message": message} for message, cel in checks.items()]
    specs = {
        "ValidatingAdmissionPolicy": {**spec, "failurePolicy": "Fail", "validations": validations},
        "ValidatingAdmissionPolicyBinding": {"policyName": name, "validationActions": ["Deny"]},
    }
    version = "admissionregistration.k8s.io/v1"
    return [{"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": specs[kind]} for kind in specs]


def on_namespaces(account: Account, purpose: str, operations: Sequence[str], checks: Mapping[str, str]) -> list[Object]:
    """Return the policy for what the portal does to namespaces."""
    is_portal = f"request.userInfo.username == 'system:serviceaccount:{':'.join(account)}'"
    spec = {
        "matchConstraints": matching("", "namespaces", operations),
        "matchConditions": [{"name": "portal", "expression": is_portal}],
    }
    return policy(f"{account[1]}-{purpose}", spec, checks)


def manifest(account: Account, purpose: str, permissions: Mapping[str, list[str]], policies: Sequence[Object]) -> str:
    """Return the YAML of the policies, and then of the verbs that the account gets by resource."""
    name = f"{account[1]}-{purpose}"
    rules = [{"apiGroups": [""], "resources": [resource], "verbs": verbs} for resource, verbs in permissions.items()]
    objects = [
        *policies,
        {**make_object("ClusterRole", name, ""), "rules": rules},
        make_binding("ClusterRoleBinding", name, "ClusterRole", "", AccessRequest("", *account, ())),
    ]
    for obj in objects:
        obj["metadata"]["labels"] = {**LABELS, "app.kubernetes.io/component": purpose}
    return yaml.safe_dump_all(objects, sort_keys=False, width=120)


def for_deleting_namespaces(account: Account) -> str:
    """Return the manifest that lets the portal delete the namespaces that it has made."""
    is_own = (
        "oldObject.metadata.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'anywhere'"
        f" && oldObject.metadata.name != '{SYSTEM_NAMESPACE}'"
    )
    checks = {"The portal deletes only namespaces that it has made.": is_own}
    return manifest(
        account, "previews", {"namespaces": ["delete"]}, on_namespaces(account, "previews", ["DELETE"], checks)
    )
