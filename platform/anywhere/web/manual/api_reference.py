"""The OpenAPI description as Markdown: an index, and a page for each tag with its operations and their objects."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from anywhere.web.manual.rendering import anchor_of

Part = Mapping[str, Any]
INDEX = """# API reference

[Use the API](/docs/how-to/use-the-api) explains tokens, errors and operations. The OpenAPI description is there as
[JSON](/api/v1/openapi.json) and as [YAML](/api/v1/openapi.yaml).
"""


def by_tag(document: Part) -> dict[str, list[tuple[str, Part]]]:
    """Return the operations of each tag, each with its method and path."""
    found: dict[str, list[tuple[str, Part]]] = {}
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            found.setdefault(operation["tags"][0], []).append((f"{method.upper()} {path}", operation))
    return dict(sorted(found.items()))


def index(document: Part) -> str:
    """Return the list of all operations."""
    parts = [INDEX]
    for tag, operations in by_tag(document).items():
        rows = [
            (f"[`{name}`](/docs/api/{tag}#{anchor_of(name)})", operation.get("description", ""))
            for name, operation in operations
        ]
        parts += [f"## {tag.capitalize()}", _table(("operation", "what it does"), rows)]
    return "\n\n".join(parts)


def of_tag(document: Part, tag: str) -> str:
    """Return the operations of a tag, and every object that they take or return."""
    operations, schemas = by_tag(document)[tag], document["components"]["schemas"]
    parts = [f"# API: {tag}", "## Operations"]
    for name, operation in operations:
        parts += [f"### `{name}`", *_operation(document, operation)]
    parts.append("## Objects")
    for name in sorted(_used(operations, schemas)):
        parts += [f"### {name}", schemas[name].get("description", ""), _fields(schemas[name])]
    return "\n\n".join(parts)


def _operation(document: Part, operation: Part) -> Iterator[str]:
    yield operation.get("description", "")
    parameters = [_resolved(document, one) for one in operation.get("parameters", ())]
    yield _table(
        ("parameter", "in", "type", "meaning"),
        [
            (_name(one["name"], one.get("required")), one["in"], _type(one["schema"]), one.get("description", ""))
            for one in parameters
        ],
    )
    if body := operation.get("requestBody"):
        yield f"It takes {_content(body)}."
    answers = {status: _resolved(document, one) for status, one in operation["responses"].items()}
    yield _table(("status", "body"), [(status, _content(one)) for status, one in answers.items()])


def _resolved(document: Part, part: Part) -> Part:
    if "$ref" not in part:
        return part
    kind, name = part["$ref"].split("/")[-2:]
    found: Part = document["components"][kind][name]
    return found


def _used(start: object, schemas: Part) -> set[str]:
    found: set[str] = set()
    while new := set(re.findall(r'"#/components/schemas/([^"]+)"', json.dumps(start, default=str))) - found:
        found |= new
        start = [schemas[name] for name in new]
    return found


def _content(part: Part) -> str:
    kinds = [_type(one.get("schema", {})) if "json" in kind else kind for kind, one in part.get("content", {}).items()]
    return " or ".join(dict.fromkeys(kinds)) or "none"


def _fields(schema: Part) -> str:
    rows = [
        (_name(name, name in schema.get("required", ())), _type(field), field.get("description", ""))
        for name, field in schema.get("properties", {}).items()
    ]
    return _table(("field", "type", "meaning"), rows) or _type(schema)


def _name(name: str, is_required: bool | None) -> str:
    return f"`{name}`" + ("" if is_required else " (optional)")


def _type(schema: Part) -> str:
    if reference := schema.get("$ref"):
        name = reference.rpartition("/")[2]
        text = f"[{name}](#{anchor_of(name)})"
    elif choices := schema.get("allOf") or schema.get("oneOf") or schema.get("anyOf"):
        text = " or ".join(map(_type, choices))
    elif "enum" in schema:
        text = ", ".join(f"`{json.dumps(value)}`" for value in schema["enum"])
    elif "items" in schema:
        text = f"list of {_type(schema['items'])}"
    else:
        kind = schema.get("format") or schema.get("type", "any")
        text = kind if isinstance(kind, str) else " or ".join(kind)
    return text + (" or null" if schema.get("nullable") else "")


def _table(columns: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    lines = [columns, ["---"] * len(columns), *rows] if rows else []
    return "\n".join(
        f"| {' | '.join(' '.join(cell.split()).replace('|', '&#124;') for cell in row)} |" for row in lines
    )
