"""Turns a chart's form.yaml into the schema of its values, and that into a table for its README.

form.yaml is the hand-written schema of the values: `use: NAME` includes a field of helm-charts/fields.yaml, and its
sibling keys override it; `form` makes a form field; defaults come from values.yaml; the order is the file's.
`words` next to a pattern describes the expected value, completing "This has to be …".
`optional` next to properties lists those that may be missing, as new ones are with Helm's --reuse-values.
"""

from __future__ import annotations

import copy
import json
from collections.abc import Iterator, Mapping
from typing import Any

GROUPS = ("Basics", "Size", "Storage", "Security", "Network", "Monitoring", "Advanced", "Promotion rules")
FORMER_GROUPS = {"Go-live rules": "Promotion rules"}  # providers' charts may still use these names
OPEN = object()


def schema(form: Mapping[str, Any], fields: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the schema of a chart's values (draft-07). Raise ValueError for an unknown field or group."""
    built = _node({"type": "object", **form}, fields, values, dict.fromkeys(GROUPS, 0))
    return {"$schema": "http://json-schema.org/draft-07/schema#", **built}


def with_usual(own: Mapping[str, Any], fields: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the properties of a form: its own, then the usual ones that its values have.

    An own property with `use` or `type` replaces the usual one, and any other is merged over it.
    """
    usual = fields["usual"]
    made = {
        name: node if name not in usual or {"use", "type"} & node.keys() else _merged(_used(usual[name], fields), node)
        for name, node in own.items()
        if node is not None
    }
    return made | {name: node for name, node in usual.items() if name in values and name not in made}


def _node(node: Mapping[str, Any], fields: Mapping[str, Any], values: Any, count: dict[str, int]) -> dict[str, Any]:
    made = _used(node, fields)
    if "form" in made:
        made["x-form"] = _form(made.pop("form"), count)
    if "properties" in made:
        inner = values if isinstance(values, Mapping) else {}
        made.setdefault("additionalProperties", False)
        made["properties"] = {
            key: _node(child, fields, inner.get(key, OPEN), count) for key, child in made["properties"].items()
        }
        # A null removes a value, and templates rely on all of them. A plain "required" would ask the user for input.
        # Secrets may be missing: the portal keeps them apart from the other values.
        needed = [key for key, child in made["properties"].items() if key in inner and not child.get("writeOnly")]
        optional = made.pop("optional", ())
        if needed := [key for key in needed if key not in optional]:
            made["allOf"] = [{"required": needed}]
    elif values is not OPEN and (made.get("type") not in {"object", "array"} or "x-form" in made or values):
        made.setdefault("default", values)
    for key in ("items", "additionalProperties", "propertyNames"):
        if isinstance(made.get(key), Mapping):
            made[key] = _node(made[key], fields, OPEN, count)
    return _with_pattern_message(made)


def _with_pattern_message(node: dict[str, Any]) -> dict[str, Any]:
    """Return a value's schema with its pattern's error replaced by the `words` description.

    Validators print the raw pattern together with the value, which may be a secret. For a `const` they print only the
    expected constant. The description itself is excluded too, so that it is not accepted as a value.
    """
    if "words" not in node:
        return node
    words = node.pop("words")
    form = {key: node.pop(key) for key in ("pattern", "not") if key in node}
    if form["pattern"].startswith("^$|"):
        words += ", or empty"
    return {**node, "if": form, "else": {"const": words, "not": {"const": words}}}


def _used(node: Mapping[str, Any], fields: Mapping[str, Any]) -> dict[str, Any]:
    if "use" not in node:
        return copy.deepcopy(dict(node))
    if node["use"] not in fields:
        raise ValueError(f"fields.yaml has no {node['use']!r}")
    own = {key: value for key, value in node.items() if key != "use"}
    return _merged(_used(fields[node["use"]], fields), own)


def _merged(base: Mapping[str, Any], top: Mapping[str, Any]) -> dict[str, Any]:
    merged = copy.deepcopy(dict(base))
    for key, value in top.items():
        if value is None:
            merged.pop(key, None)
        elif isinstance(value, Mapping) and isinstance(merged.get(key), Mapping):
            merged[key] = _merged(merged[key], value)
        else:
            merged[key] = copy.deepcopy(value)
    return merged


def _form(form: Mapping[str, Any], count: dict[str, int]) -> dict[str, Any]:
    group = FORMER_GROUPS.get(form["group"], form["group"])
    if group not in count:
        raise ValueError(f"there is no group {group!r}")
    count[group] += 1
    order = 100 * (GROUPS.index(group) + 1) + count[group]
    return {"order": order, "level": "advanced" if group == "Advanced" else "basic", **form}


def leaves(node: Mapping[str, Any], path: str = "") -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Return every property of a schema with its dotted path."""
    for name, child in node.get("properties", {}).items():
        here = f"{path}.{name}" if path else name
        yield here, child
        yield from leaves(child, here)


def table(built: Mapping[str, Any]) -> str:
    """Return the table of the form's fields as Markdown, in the order of the form."""
    fields = [(path, node) for path, node in leaves(built) if "x-form" in node]
    lines = ["| Value | What it is | Default |", "|---|---|---|"]
    for path, node in sorted(fields, key=lambda pair: pair[1]["x-form"]["order"]):
        what = f"{node['title']}. {node['description']}" if node.get("description") else node["title"]
        if "enum" in node:
            what += f" One of {', '.join(str(value) for value in node['enum'])}."
        if node["x-form"].get("immutable"):
            what += " Fixed after the first install."
        default = node.get("default")
        shown = "" if default in ("", None, {}, []) else f" `{json.dumps(default).strip(chr(34))}`"
        lines.append(f"| `{path}` | {what.replace('|', chr(92) + '|')} |{shown} |")
    return "\n".join(lines)
