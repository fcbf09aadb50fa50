"""Derive a schema and a form for charts without ours: only a few important fields, with the chart's own descriptions.

Sources by priority: form annotations in the schema (x-form, x-onyxia, Kubeapps' `form`), Rancher's questions.yaml, then
heuristics on value names. The result holds only hints and, like Helm, rejects no values.
"""

from __future__ import annotations

import copy
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from catalog.rules.schema import likely_secret_paths, properties, resolve
from catalog.rules.value_comments import MAX_TEXT, comments
from catalog.rules.values import find, keys_of

REPLICA_KEYS = ("replicaCount", "replicas")
MAX_FIELDS = 40
MAX_OF_A_KIND = 3
MAX_LEVELS = 5
_HIDDEN = re.compile(  # settings for cluster operators, and the chart's internal switches
    r"(?i)(^|\.)(global|common\w*|extra\w*|affinity|tolerations|nodeselector|\w*probe|\w*annotations|\w*labels|"
    r"podsecurity\w*|containersecurity\w*|securitycontext|serviceaccount|rbac|networkpolicy|pdb|\w*disruption\w*|"
    r"diagnosticmode|updatestrategy|lifecycle\w*|sidecars?|init\w*|existing\w*|\w*override|pullsecrets?|"
    r"imagepullsecrets|priorityclass\w*|schedulername|hostaliases|dns\w*|termination\w*|topology\w*|command|args|"
    r"tests?|debug|exporter|metrics|servicemonitor|prometheusrule|volumepermissions|backup|external(?!url)\w*|"
    r"\w*overwrite|smtp|mail|charttests|dbchecker|clusterdomain|revisionhistory\w*|loadbalancer\w+|"
    r"externaltraffic\w*|replication|nodeports?|clusterip|sessionaffinity\w*|automount\w*|runtimeclass\w*|host(network|pid|ipc)|"
    r"configmapreload|webhooks?|admission\w*|tls|secretkeys|sst|acl|(allow|force)\w+|statefulsetreplica)(\.|$)"
)


@dataclass(frozen=True)
class CommonField:
    """A value that users commonly set: a pattern for the end of its path, its title and its form settings."""

    pattern: re.Pattern[str]
    title: str  # "" for the name of the value itself
    form: Mapping[str, Any] = field(default_factory=dict)


def _wanted(pattern: str, title: str, group: str, **form: Any) -> CommonField:
    return CommonField(re.compile(pattern, re.I), title, {"group": group, **form})


_WANTED = (
    _wanted(r"^(?!.*(replication|repmgr|sync)).*(root|admin|user|auth\w*\.|postgres|super\w*)?password(\.value)?$", "",
            "Basics", widget="password"),
    _wanted(r"(^|\.)(admin|root|auth|custom|default|super)?_?\.?(user|username|adminuser|rootuser)(\.value)?$", "",
            "Basics"),
    _wanted(r"(^|\.)(auth|mariadb|userdatabase|settings|customuser)\.(database|name)$", "Database", "Basics"),
    _wanted(r"(^|\.)(replicas?|replicacount|numreplicas|workers?)$", "Replicas", "Size"),
    _wanted(r"resources\.(requests|limits)\.memory$", "Memory", "Size", widget="quantity", unit="GiB"),
    _wanted(r"resources\.requests\.cpu$", "CPU", "Size", widget="quantity", unit="cores"),
    _wanted(r"(persistence|storage|persistentvolume|pvc|volume\w*|data)(\.\w+)*\.(size|requestedsize|storage)$", "Disk",
            "Storage", widget="quantity", unit="GiB"),
    _wanted(r"^(?!.*ingress).*(storageclass|storageclassname)$", "Storage class", "Storage", widget="storageClass"),
    _wanted(r"(^|\.)ingress\.enabled$", "Ingress", "Network"),
    _wanted(r"(^|\.)(ingress\.(host|hostname)|domain|externalurl)$", "Host name", "Network"),
    _wanted(r"(^|\.)ingress\.(ingress)?class(name)?$", "Ingress class", "Network", widget="ingressClass"),
    _wanted(r"(^|\.)service\.type$", "Service type", "Network"),
    _wanted(r"^image\.tag$", "Image tag", "Advanced"),
)  # fmt: skip


def schema_of(values: Mapping[str, Any]) -> dict[str, Any]:
    """Infer a schema from the names and defaults of the values. Like Helm, it rejects nothing.

    A default is a hint for the form, not a type: a chart whose limit is 1 takes 500m, too. See `type_warnings`.
    """
    below = {key: _node(value, 1) for key, value in values.items()}
    return {"$schema": "http://json-schema.org/draft-07/schema#", "type": "object", "properties": below}


def is_count(value: Any) -> bool:
    """Return whether a value can be a number of pods."""
    return isinstance(value, int) and not isinstance(value, bool) and value > 0


def _node(value: Any, level: int) -> dict[str, Any]:
    if isinstance(value, Mapping):
        below = {key: _node(part, level + 1) for key, part in value.items()} if level < 8 else {}
        return {"properties": below} if below else {"default": {}}
    return {} if value is None else {"default": value}


def with_form(
    schema: Mapping[str, Any],
    values: Mapping[str, Any],
    secret_paths: Iterable[str] = (),
    text: str = "",
    subcharts: Collection[str] = (),
    questions: Sequence[Mapping[str, Any]] = (),
) -> dict[str, Any]:
    """Return the schema with a form, with comments of values.yaml (`text`) as descriptions, and its secrets marked.

    `questions` are those of questions.yaml.
    """
    result = copy.deepcopy(dict(schema))
    _describe(result, comments(text))
    secret = {tuple(keys_of(path)) for path in secret_paths}
    parts = [(keys, node) for keys, node in properties(result) if keys and isinstance(node, dict)]
    for keys, node in parts:
        if keys in secret and isinstance(node, dict):
            node["writeOnly"] = True
    if any("x-form" in node for _, node in parts):
        return result
    result["x-all-values"] = True  # the form offers a search over the values that have no field
    if questions and _ask(result, questions):
        return result
    if not _take_marked(parts):
        _choose(result, values, subcharts)
    return result


def node_at(schema: dict[str, Any], keys: Sequence[str]) -> dict[str, Any]:
    """Return the subschema for a value, creating it if the schema does not have it."""
    node = schema
    for key in keys:
        if "$ref" in node:
            node = dict(resolve(schema, str(node["$ref"]))) if not isinstance(node.get("properties"), dict) else node
        node = node.setdefault("properties", {}).setdefault(key, {})
        if not isinstance(node, dict):  # the schema `true`, which accepts everything
            return {}
    return node


def _describe(schema: dict[str, Any], descriptions: Mapping[tuple[str, ...], str]) -> None:
    """Use the comments in values.yaml as descriptions wherever the schema has none."""
    for keys, node in properties(schema):
        if isinstance(node, dict) and keys in descriptions and not node.get("description"):
            node["description"] = descriptions[keys]


def _take_marked(parts: Sequence[tuple[tuple[str, ...], Any]]) -> bool:
    """Add form fields for the values annotated for Onyxia or Kubeapps; return whether there were any."""
    has_onyxia = any("x-onyxia" in node for _, node in parts)
    order = 0
    for keys, node in parts:
        hints = node.get("x-onyxia") if isinstance(node.get("x-onyxia"), Mapping) else {}
        is_marked = node.get("form") is True or (has_onyxia and not hints.get("hidden") and "title" in node)
        if not is_marked or "*" in keys or "properties" in node or order >= MAX_FIELDS:
            continue
        order += 1
        group = keys[0] if has_onyxia and len(keys) > 1 else "Basics"
        node["x-form"] = {"order": order, "group": group[:1].upper() + group[1:], "level": "basic"}
        if node.get("writeOnly"):
            node["x-form"]["widget"] = "password"
    return order > 0


def _ask(schema: dict[str, Any], questions: Sequence[Mapping[str, Any]]) -> bool:
    """Add form fields for Rancher's questions and return whether there were any; subquestions are conditional."""
    order = 0
    for question in questions:
        inner = question.get("subquestions") if isinstance(question, Mapping) else None
        for entry in [question, *(inner if isinstance(inner, list) else [])]:
            path = entry.get("variable") if isinstance(entry, Mapping) else None
            if not isinstance(path, str) or order >= MAX_FIELDS:
                continue
            order += 1
            node = node_at(schema, keys_of(path))
            node["title"] = str(entry.get("label") or _title(keys_of(path)))[:80]
            node["description"] = str(entry.get("description") or node.get("description") or "")[:MAX_TEXT]
            node["x-form"] = {"order": order, "group": str(entry.get("group") or "Basics")[:40], "level": "basic"}
            if entry.get("type") in _RANCHER_WIDGETS:
                node["x-form"]["widget"] = _RANCHER_WIDGETS[entry["type"]]
            if entry.get("type") == "password":
                node["writeOnly"] = True
            if entry is not question:
                shown = question.get("show_subquestion_if", True)
                node["x-form"]["showIf"] = {"path": str(question.get("variable")), "equals": _answer(shown)}
            elif isinstance(entry.get("show_if"), str) and entry["show_if"].count("=") == 1:
                other, answer = entry["show_if"].split("=")
                node["x-form"]["showIf"] = {"path": other, "equals": _answer(answer)}
    return order > 0


_RANCHER_WIDGETS = {"password": "password", "multiline": "textarea", "storageclass": "storageClass"}


def _answer(text: Any) -> Any:
    return {"true": True, "false": False}.get(text, text) if isinstance(text, str) else text


def ask_required(schema: dict[str, Any], required: Mapping[str, str]) -> None:
    """Put the values that the chart needs to render ({path: the template's message}) first on the form.

    An existing description is kept: the template's message is shown anyway while the value is missing.
    """
    for order, (path, message) in enumerate(required.items(), start=1):
        node = node_at(schema, keys_of(path))
        node["description"] = node.get("description") or message[:MAX_TEXT]
        if node.get("type", "string") == "string" and likely_secret_paths({keys_of(path)[-1]: ""}):
            node["writeOnly"] = True  # other secrets are detected in values.yaml, which may lack this one
        node["title"] = _title(keys_of(path))
        node["x-form"] = {"order": order, "group": "Basics", "level": "basic"}
        if node.get("writeOnly"):
            node["x-form"]["widget"] = "password"


def _choose(schema: dict[str, Any], values: Mapping[str, Any], subcharts: Collection[str]) -> None:
    """Add form fields for commonly set values, recognized by the end of their path; skip subchart values."""
    paths = [keys for keys in dict(_leaves(values, ())) if len(keys) <= MAX_LEVELS and keys[0] not in subcharts]
    order = 100
    for wanted in _WANTED:
        matching = [keys for keys in paths if _is_wanted(keys, wanted, find(values, ".".join(keys)))]
        for keys in sorted(matching, key=len)[:MAX_OF_A_KIND]:
            node = node_at(schema, keys)
            if "x-form" in node:
                continue
            order += 1
            several = len(matching) > 1 and len(keys) > 1
            own = _title(keys) if several or not wanted.title else wanted.title
            node["title"] = own if node.get("title") in (None, "", keys[-1]) else str(node["title"])
            node["x-form"] = {"order": order, "level": "basic", **wanted.form}
            if wanted.form.get("widget") == "password":
                node["writeOnly"] = True


def _is_wanted(keys: tuple[str, ...], wanted: CommonField, value: Any) -> bool:
    path = ".".join(keys)
    return not isinstance(value, Mapping | list) and not _HIDDEN.search(path) and bool(wanted.pattern.search(path))


def _leaves(values: Any, keys: tuple[str, ...]) -> Iterable[tuple[tuple[str, ...], Any]]:
    for key, value in values.items():
        path = (*keys, str(key))
        if isinstance(value, Mapping) and value:
            yield from _leaves(value, path)
        else:
            yield path, value


def _title(keys: Sequence[str]) -> str:
    """Return a title for a path from its last two keys, ignoring generic keys."""
    kept = [key for key in keys if key not in ("auth", "value", "settings", "resources", "requests")] or list(keys)
    words = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", " ", " ".join(kept[-2:])).replace("_", " ").split()
    return " ".join(words).lower().capitalize()[:80]
