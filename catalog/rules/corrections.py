"""Apply a publisher's corrections on top of a chart's data, without changing the chart.

Corrections that do not apply are skipped and reported: a later version may have dropped a value or a Service.
"""

from __future__ import annotations

import copy
import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from catalog.rules import icon
from catalog.rules.definition import has_value
from catalog.rules.schema import properties, resolve
from catalog.rules.validation import problems
from catalog.rules.values import find, keys_of, merge, overlay, path_of, put, split_secrets

CARD = ("title", "summary", "category", "keywords")
PROTOCOLS = (
    "http", "https", "tcp", "postgresql", "mysql", "mongodb", "redis", "rabbitmq", "kafka", "cassandra", "nats",
    "memcached", "zookeeper", "etcd",
)  # fmt: skip
_UNCORRECTED_OFFSET = 1000  # order offset that puts the chart's other form fields after the corrected ones
_MISSING = object()
Corrections = Mapping[str, Any]


@dataclass(frozen=True)
class Published:
    """A version's data as published, without corrections."""

    definition: Mapping[str, Any]
    schema: Mapping[str, Any]
    icon: str
    values: Mapping[str, Any]
    plans: Sequence[Mapping[str, Any]]
    secret_paths: Sequence[str]
    reach: Mapping[str, Any] | None


@dataclass
class Corrected:
    """A version's data with corrections applied. `unfit` maps the path of each skipped correction to the reason."""

    definition: dict[str, Any]
    schema: dict[str, Any]
    icon: str
    unfit: dict[str, str] = field(default_factory=dict)


def correct(chart: Published, corrections: Corrections) -> Corrected:
    """Apply the corrections to the chart's data and return the result."""
    found = Corrected(dict(chart.definition), dict(chart.schema), chart.icon)
    found.definition |= {key: corrections[key] for key in CARD if key in corrections}
    if drawing := corrections.get("icon"):
        if icon.safe(drawing):
            found.icon = icon.safe(drawing)
            found.definition["icon_mark"] = hashlib.sha256(found.icon.encode()).hexdigest()[:8]
        else:
            found.unfit["icon"] = "This SVG cannot be shown: it must be an image of at most 64 KiB, without links."
    if fields := corrections.get("fields"):
        found.schema = copy.deepcopy(dict(chart.schema))
        found.unfit |= _ask(found.schema, fields, chart)
    if defaults := corrections.get("defaults"):
        found.definition["defaults"], unfit = _valid_defaults(defaults, chart)
        found.unfit |= unfit
    if connect := {key: corrections[key] for key in ("address", "login") if key in corrections}:
        unfit = dict(_connect_problems(connect, chart.reach or {}))
        found.unfit |= unfit
        found.definition["connect"] = {key: value for key, value in connect.items() if key not in unfit}
    return found


def _ask(schema: dict[str, Any], fields: Sequence[Mapping[str, Any]], chart: Published) -> dict[str, str]:
    """Put the fields on the form in order, before the chart's other fields; return the corrections that do not fit."""
    unfit: dict[str, str] = {}
    named = set()
    for order, entry in enumerate(fields, start=1):
        path = entry["path"]
        if not has_value(path, chart.values, chart.schema):
            unfit[f"fields.{path}"] = f"The chart has no value {path}."
            continue
        keys = tuple(keys_of(path))
        named.add(keys)
        node, is_needed = _node(schema, keys)
        if entry.get("ask", True):
            _show(node, entry, order, path in chart.secret_paths)
        elif is_needed and find(chart.values, path) in (None, "") and not _form(node).get("generate"):
            unfit[f"fields.{path}"] = f"The chart needs {path}, which has no default: the form has to ask for it."
        else:
            _hide(schema, node)
    for other, part in list(properties(schema)):
        form = _form(part)
        if form and other not in named and form.get("order", 0) < _UNCORRECTED_OFFSET:
            form["order"] = form.get("order", 0) + _UNCORRECTED_OFFSET
    return unfit


def _form(node: Mapping[str, Any]) -> dict[str, Any]:
    found = node.get("x-form")
    return found if isinstance(found, dict) else {}


def _node(schema: dict[str, Any], keys: Sequence[str]) -> tuple[dict[str, Any], bool]:
    """Return the part of the schema for a value, free of references, and whether the chart needs the value."""
    node, is_needed = schema, False
    for key in keys:
        is_needed = key in (node.get("required") or [])
        below = node.setdefault("properties", {})
        part = dict(below[key]) if isinstance(below.get(key), Mapping) else {}
        for _ in range(10):  # a reference may lead to another one
            if not isinstance(reference := part.pop("$ref", None), str):
                break
            part = copy.deepcopy(dict(resolve(schema, reference))) | part
        node = below[key] = part
    return node, is_needed


def _show(node: dict[str, Any], entry: Mapping[str, Any], order: int, is_secret: bool) -> None:
    form = {"group": "Basics", **_form(node), "order": order, "level": "basic"}
    form.pop("hidden", None)
    if entry.get("group"):
        form["group"] = entry["group"]
    if is_secret:
        node["writeOnly"] = True
        form.setdefault("widget", "password")
    node["x-form"] = form
    node |= {key: entry[source] for key, source in (("title", "label"), ("description", "help")) if entry.get(source)}


def _hide(schema: Mapping[str, Any], node: dict[str, Any]) -> None:
    """Remove a field from the form; it can still be found if the form offers a search over all values."""
    form = _form(node)
    if form.get("generate") or not schema.get("x-all-values"):
        node["x-form"] = {**form, "hidden": True}
    else:
        node.pop("x-form", None)


def leaves(values: Mapping[str, Any], keys: tuple[str, ...] = ()) -> Iterator[tuple[str, Any]]:
    """Yield (path, value) for each leaf of the values; an empty map counts as a leaf."""
    for key, value in values.items():
        if isinstance(value, Mapping) and value:
            yield from leaves(value, (*keys, key))
        else:
            yield path_of((*keys, key)), value


def _valid_defaults(defaults: Mapping[str, Any], chart: Published) -> tuple[dict[str, Any], dict[str, str]]:
    """Return (the defaults that are valid for new services, the reason for each rejected default)."""
    _, secrets = split_secrets(defaults, chart.secret_paths)
    whole = merge([("chart", chart.values), ("publisher", defaults)]).values
    wrong = {problem.path: problem.message for problem in problems(chart.schema, whole)}
    fitting: dict[str, Any] = {}
    unfit: dict[str, str] = {}
    for path, value in leaves(defaults):
        plan = next((plan for plan in chart.plans if find(plan["values"], path, _MISSING) is not _MISSING), None)
        why = next((reason for at, reason in wrong.items() if at == path or at.startswith(f"{path}.")), "")
        if not has_value(path, chart.values, chart.schema):
            why = f"The chart has no value {path}."
        elif path in secrets:
            why = "A secret cannot have a default: everybody would know it."
        elif plan is not None:
            why = f"The plan {plan['name']} sets this, and a plan overrides a default."
        if why:
            unfit[f"defaults.{path}"] = why
        else:
            fitting = put(fitting, path, value)
    return fitting, unfit


def with_defaults(definition: Mapping[str, Any], plan: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values of a new service, adding the publisher's defaults that neither the plan nor the user sets."""
    missing: dict[str, Any] = {}
    for path, value in leaves(definition.get("defaults") or {}):
        if all(find(layer, path, _MISSING) is _MISSING for layer in (plan, values)):
            missing = put(missing, path, value)
    return overlay([missing, values])


def _connect_problems(connect: Corrections, reach: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield (part, reason) for an address or login that does not exist in the rendered chart."""
    services = {service["name"]: service["ports"] for service in reach.get("services") or []}
    if (address := connect.get("address")) and services:
        ports = [port["port"] for port in services.get(address["service"], [])]
        if address["service"] not in services:
            yield "address", f"The chart creates no Service {address['service']}. It creates {', '.join(services)}."
        elif address["port"] not in ports:
            known = ", ".join(map(str, ports)) or "none"
            yield "address", f"{address['service']} has no port {address['port']}. It has {known}."
    secrets = {secret["name"]: secret["keys"] for secret in reach.get("secrets") or []}
    for place in (connect.get("login") or {}).values():
        keys = secrets.get(place.get("secret"))
        if keys and place["key"] not in keys:  # a Secret that no template renders may be created at run time
            yield "login", f"The Secret {place['secret']} has no key {place['key']}. It has {', '.join(keys)}."
