"""The JSON Schema of the documents."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from catalog.rules.schema import resolve

Json = dict[str, Any]
API_VERSION = "anywhere/v1"
APP_PACKAGE = "anywhere/webapp"
SET_NAME = "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"
PATH = "schemas/anywhere.json"


def _text(description: str, longest: int = 63) -> Json:
    return {"type": "string", "minLength": 1, "maxLength": longest, "description": description}


def _map(description: str, entry: Json | bool = True) -> Json:
    return {"type": ["object", "null"], "additionalProperties": entry, "description": description}


def _list(description: str, item: Json) -> Json:
    return {"type": ["array", "null"], "items": item, "maxItems": 30, "description": description}


def _document(properties: Json, *required: str) -> Json:
    return {
        "properties": {"apiVersion": {"enum": [API_VERSION]}, "kind": {}, **properties},
        "required": ["apiVersion", "name", *required],
        "additionalProperties": False,
    }


_REFERENCE = _text("NAME, or NAMESPACE/NAME.", 200)
_POLICY = {"type": "object", "required": ["kind"], "properties": {"kind": _text("The kind of policy.")}}
_SETTINGS = {
    "values": _map("The package's values. A secret is {$env: NAME}, or {$secret: true} for the stored one."),
    "bindings": _map("The services that it uses, by the value that takes each: {database: orders}.", _REFERENCE),
    "policies": _list("Schedules, scaling, storage autoscaling, updates, healing and scheduled maintenance.", _POLICY),
    "labels": _map("Labels in the portal.", {"type": "string"}),
    "deletionProtection": {"type": "boolean", "description": "Refuse every uninstall, also by pruning."},
    "managed": {"type": "boolean", "description": "Let its provider manage it. Without this key, nothing changes."},
}
_INSTALL = {
    "name": _text("Its name. Another name, namespace or cluster means another service."),
    "cluster": _text("By default that of the Set, or the organization's only one."),
    "namespace": _text("By default that of the Set, or one with its own name."),
    "package": _text("NAME or PROVIDER/NAME in the catalogue.", 200),
    "version": _text("The package's version. Without it: the newest at first, then the installed one.", 60),
    "plan": _text("By default the recommended one."),
    "after": _list("Documents that must be ready first, beside those that it is bound to.", _REFERENCE),
}
_HOOKS = {"type": "integer", "minimum": 1, "maximum": 86400, "description": "How long each hook of the chart may run."}
_SERVICE = {**_INSTALL, **_SETTINGS, "hookSeconds": _HOOKS}
_MEMBER = {**_SETTINGS, "plan": _text("By default that which the stack's plan gives it.")}
_STACK = {
    **_INSTALL,
    "members": _map("Settings by member.", _map("A member's settings.", False) | {"properties": _MEMBER}),
    "without": _list("Optional members to leave out.", _text("A member.")),
}
_SET = {
    "name": _text("The name by which the portal remembers what these files created.") | {"pattern": SET_NAME},
    "cluster": _text("The cluster of documents that name none."),
    "namespace": _text("The namespace of documents that name none."),
    "project": _text("With this, the environment gives cluster and namespace. Both are created if they are missing."),
    "environment": _text("The environment of that project; by default production."),
}
KINDS = {
    "Set": _document(_SET),
    "Service": _document(_SERVICE, "package"),
    "App": _document(_SERVICE),
    "Stack": _document(_STACK, "package"),
}


def for_editors(packages: Mapping[str, Mapping[str, Any]], policies: Mapping[str, Json]) -> Json:
    """Return the schema of any document, with completion for the values of packages and the fields of policies."""
    cases = [_case("kind", [kind], schema) for kind, schema in KINDS.items()]
    for reference, schema in packages.items():
        values = {"properties": {"values": _hints(schema, schema)}}
        cases.append(_case("package", [reference, reference.partition("/")[2]], values))
        if reference == APP_PACKAGE:
            cases.append(_case("kind", ["App"], {"if": {"required": ["package"]}, "else": values}))
    policy = {
        "properties": {"kind": {"enum": list(policies)}},
        "allOf": [_case("kind", [kind], {"properties": fields}) for kind, fields in policies.items()],
    }
    return {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "A document for anywhere apply",
        "type": ["object", "null"],
        "required": ["apiVersion", "kind"],
        "properties": {
            "apiVersion": {"enum": [API_VERSION]},
            "kind": {"enum": [*KINDS]},
            "policies": {"items": policy},
        },
        "allOf": cases,
    }


def _case(key: str, names: list[str], schema: Json) -> Json:
    return {"if": {"required": [key], "properties": {key: {"enum": names}}}, "then": schema}


def _hints(root: Mapping[str, Any], node: Any) -> Json:
    """Return a values schema without its constraints, since a file has only some values, and references."""
    if not isinstance(node, Mapping):
        return {}
    node = {**resolve(root, node["$ref"]), **node} if "$ref" in node else node
    hints = {key: node[key] for key in ("title", "description", "default") if key in node}
    if "enum" in node:
        hints["examples"] = node["enum"]
    if "properties" in node:
        hints["properties"] = {name: _hints(root, part) for name, part in node["properties"].items()}
    if "items" in node:
        hints["items"] = _hints(root, node["items"])
    return hints
