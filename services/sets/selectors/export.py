"""The document that describes a service as it is, so that applying it changes nothing."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from catalog.rules.schema import generated_secrets
from catalog.rules.stack import plan_of
from catalog.rules.values import MASKED, difference, find, insert_secrets, keys_of, put
from services.core.models import Service, Stack
from services.core.rules.network.binding_names import qualified
from services.core.rules.values import logins
from services.core.rules.values.edits import patched
from services.core.selectors import bindings
from services.core.selectors.grants import grant_of
from services.sets.rules import references
from services.sets.rules.schema import API_VERSION, APP_PACKAGE
from services.sets.selectors import installed


def document_of(service: Service) -> dict[str, Any]:
    """Return the document of a service; for a member, that of its stack."""
    row = service.stack or service
    document = {
        "apiVersion": API_VERSION, "kind": "App" if row.package.reference == APP_PACKAGE else "Service",
        "name": row.name, "cluster": row.cluster.name, "namespace": row.namespace,
        "package": row.package.reference, "version": row.version.version, "plan": row.plan,
    }  # fmt: skip
    if isinstance(row, Stack):
        return _given(document | _of_stack(row))
    has_update_policy = any(policy.kind == "updates" for policy in installed.own_policies(service))
    if has_update_policy or hasattr(service, "update_choice") or grant_of(service):
        del document["version"]
    return _given(document | _settings(service, {}) | {"hookSeconds": service.hook_seconds})


def _given(fields: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in fields.items() if value}


def _of_stack(stack: Stack) -> dict[str, Any]:
    members = installed.services_of(stack)
    base = installed.stack_values(stack.version, stack.name, {name: one.version for name, one in members.items()})
    plans = {member["name"]: plan_of(member, stack.plan) for member in stack.version.definition["members"]}

    def settings(name: str, service: Service) -> dict[str, Any]:
        return _given({"plan": "" if service.plan == plans[name] else service.plan}) | _settings(service, base[name])

    return {
        "kind": "Stack",
        "without": [name for name in base if name not in members],
        "members": _given({name: settings(name, service) for name, service in members.items()}),
    }


def _settings(service: Service, base: Mapping[str, Any]) -> dict[str, Any]:
    values, bound = _take_bindings(service, difference(base, _own_values(service)))
    policies = [
        {"kind": row.kind, **{key: value for key, value in row.spec.items() if value not in ("", None)}}
        for row in installed.own_policies(service)
        if row.spec != installed.default_spec(row)
    ]
    settings = {"labels": service.labels, "bindings": bound, "values": values, "policies": policies}
    return _given(settings | {"deletionProtection": service.deletion_protection, "managed": bool(grant_of(service))})


def _own_values(service: Service) -> dict[str, Any]:
    """Return the values without what the portal has chosen, and with a reference for each secret."""
    generated = dict(generated_secrets(service.version.schema))
    values = insert_secrets(service.values, {path: MASKED for path in service.secrets or {} if path not in generated})
    kinds = {row.kind for row in installed.own_policies(service)}
    for override in installed.policy_values(service):
        if override.kind in kinds:
            values = put(values, override.path, override.own)
    if "build" in service.version.definition:
        values.pop("built", None)
    if "users" in service.version.definition:
        values.pop(logins.LOGINS, None)
    if "promotion" in service.version.definition and find(values, "promotion.model"):
        values.pop("models", None)
    return values


def _take_bindings(service: Service, values: dict[str, Any]) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the values without the Secrets of other services, and those services by the value that takes each."""
    names = {}
    for other in bindings.bound_to(service):
        if other.namespace == service.namespace:
            names[bindings.secret_of(other)] = other.name
        else:
            names[qualified(bindings.secret_of(other), other.namespace)] = f"{other.namespace}/{other.name}"
    fields, bound = references.binding_fields(service.version.schema), {}
    for path in fields:
        if name := names.get(str(find(values, path))):
            short = keys_of(path)[-1]
            bound[short if references.matching(short, fields, ".") == [path] else path] = name
            values = patched(values, put({}, path, None))
    return values, bound
