"""The package definition (package.yaml), validated against its chart or derived from the chart."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from copy import deepcopy
from typing import Any

from catalog.rules import clients, documents, pages, profile, upkeep, validation
from catalog.rules.archive import ChartFiles
from catalog.rules.faults import ArchiveRefused
from catalog.rules.ranges import is_in_range
from catalog.rules.schema import properties
from catalog.rules.values import NAMED_VALUE, Layer, conditions, find, keys_of, merge
from catalog.rules.versions import is_version

CATEGORIES = {
    "databases": "Databases",
    "streaming": "Streaming",
    "compute": "Compute",
    "machine-learning": "Machine learning",
    "web": "Web",
    "developer-tools": "Developer tools",
    "caches": "Caches",
    "storage": "Storage",
    "observability": "Observability",
    "networking": "Networking",
    "security": "Security",
    "cluster-tools": "Cluster tools",
    "other": "Other",
}
NAME = re.compile(r"^[a-z0-9]([a-z0-9-]{0,51}[a-z0-9])?$")
VERSION_RULES = frozenset({"same-major", "no-downgrade", "no-skip-major"})
MAX_SCRIPT = 60_000  # bytes; it is passed in a variable
COMMAND_LISTS = ("beforeIn", "afterIn", "afterOut", "check", "after", "steps")
_MISSING = object()
NEEDED_VALUES = {
    "users": ("users", "logins", "auth.username", "auth.loginPasswords"),
    "public": ("service.type", "service.allowedAddresses", "tls.enabled", "tls.required", "tls.hosts"),
    "ownLogins": ("bindings",),
    "topics": ("topics.declared", "backup.topics"),
}
NAMING_VALUES = (
    "scaling", "guards", "volumes", "upgrades", "costs", "procedures", "consoles", "clients", "endpoints", "pages",
    "snippets", "failover", "volumeBackups", "rebuild", "role", "probe", "drill", "download", "import",
    "reports", "disruptions",
)  # fmt: skip


def is_job(definition: Mapping[str, Any]) -> bool:
    """Return whether the package does nothing but its runs, unlike an app that has scheduled commands."""
    return "runs" in definition and "commands" not in definition["runs"]


def is_application(definition: Mapping[str, Any]) -> bool:
    """Return whether the package is the chart of a stack's application."""
    return "partOf" in definition


def main_database_path(definition: Mapping[str, Any]) -> str:
    """Return the path of the value that names the main database."""
    return str(definition.get("databases", {}).get("main", "auth.database"))


def check_metadata(metadata: Any) -> Mapping[str, Any]:
    """Return the Chart.yaml data if it is valid for publishing; raise ArchiveRefused otherwise."""
    if not isinstance(metadata, Mapping):
        raise ArchiveRefused("chart.metadata", "Chart.yaml is not a map.")
    name, version = metadata.get("name"), metadata.get("version")
    if not isinstance(name, str) or not NAME.match(name):
        raise ArchiveRefused(
            "chart.name", "Chart.yaml: The name is not lowercase letters, digits and dashes (at most 53 characters)."
        )
    if not isinstance(version, str) or not is_version(version):
        raise ArchiveRefused("chart.version", "Chart.yaml: The version is not a semantic version such as 1.2.0.")
    if (metadata.get("apiVersion") or "v1") not in ("v1", "v2"):
        raise ArchiveRefused("chart.metadata", "Chart.yaml: The apiVersion is neither v1 nor v2.")
    if metadata.get("type") == "library":
        raise ArchiveRefused("chart.library", "A library chart cannot be installed on its own.")
    if (metadata.get("type") or "application") != "application":
        raise ArchiveRefused("chart.metadata", "Chart.yaml: The type is neither application nor library.")
    dependencies = metadata.get("dependencies", [])
    if not isinstance(dependencies, list) or not all(isinstance(entry, Mapping) for entry in dependencies):
        raise ArchiveRefused("chart.metadata", "Chart.yaml: The dependencies are not a list of maps.")
    return metadata


def read(archive: ChartFiles, package_schema: Mapping[str, Any]) -> dict[str, Any]:
    """Return package.yaml with its profile expanded, checked for its shape; raise ArchiveRefused when it is invalid."""
    data = profile.expanded(documents.load(archive.files["package.yaml"], "package.yaml"), archive)
    check_shape(data, package_schema)
    return dict(data)


def check_shape(data: Any, package_schema: Mapping[str, Any]) -> None:
    """Raise ArchiveRefused when the definition does not have the shape of a package.yaml."""
    if not isinstance(data, Mapping):
        raise ArchiveRefused("package.invalid", "package.yaml is not a map.")
    found = validation.problems(package_schema, data)
    if found:
        raise ArchiveRefused("package.invalid", f"package.yaml: {validation.described(found)}")


def read_plans(definition: Mapping[str, Any], archive: ChartFiles) -> list[dict[str, Any]]:
    """Return the plans with their values; each is an overlay stored in the archive."""
    plans: list[dict[str, Any]] = []
    for entry in definition.get("plans") or []:
        path = entry.get("values")
        if isinstance(path, Mapping):
            values: Any = dict(path)
        elif path in archive.files:
            values = documents.load(archive.files[path], path) or {}
        else:
            raise ArchiveRefused("package.plan", f"The archive has no file {path} for the plan {entry['name']}.")
        if not isinstance(values, Mapping):
            raise ArchiveRefused("package.plan", f"The values of the plan {entry['name']} are not a map.")
        plans.append(
            {
                "name": entry["name"],
                "title": entry.get("title") or entry["name"].title(),
                "summary": entry.get("summary", ""),
                "recommended": bool(entry.get("recommended", False)),
                "values": dict(values),
                "requests": None,
            }
        )
    names = [plan["name"] for plan in plans]
    if len(names) != len(set(names)):
        raise ArchiveRefused("package.plan", "Two plans have the same name.")
    return plans


def with_hook_scripts(definition: Mapping[str, Any], archive: ChartFiles) -> dict[str, Any]:
    """Return the definition with the text of the scripts of backups, imports and the ledger."""

    def text_of(path: str) -> str:
        if not 0 < len((text := archive.text(path)).encode()) <= MAX_SCRIPT:
            raise ArchiveRefused("package.invalid", f"The script {path} is missing, empty or over 60 000 bytes.")
        return text

    copy = deepcopy(dict(definition))
    for hooks in (entry.get("hooks", {}) for entry in copy.get("volumeBackups") or []):
        if path := hooks.get("script"):
            hooks["text"] = text_of(path)
    if path := copy.get("conformance", {}).get("ledger", {}).get("script"):
        copy["conformance"]["ledger"]["text"] = text_of(path)
    for entry in copy.get("import") or []:
        entry["texts"] = {path: text_of(path) for path in entry["files"]}
    return copy


def inconsistencies(
    definition: Mapping[str, Any],
    values: Mapping[str, Any],
    schema: Mapping[str, Any],
    plans: list[dict[str, Any]],
) -> list[str]:
    """Return a message for each inconsistency between the definition and the chart."""
    found = [
        f"{where} names {places[0]}, which the chart's values do not have."
        for where, places in _named_paths(definition)
        if not any(has_value(path, values, schema) for path in places)
    ]
    found += [
        f"domain.{key} names {path}, which the chart's values do not have."
        for key, path in (definition.get("domain") or {}).items()
        if key != "signIn" and not has_value(path, values, schema)
    ]
    found += [
        f"backups names {path}, which the chart's values do not have."
        for path in backup_paths(definition.get("backups") or {})
        if not has_value(path, values, schema)
    ]
    found += [
        f"runs.{key} names {path}, which the chart's values do not have."
        for key, path in (definition.get("runs") or {}).items()
        if not has_value(path, values, schema)
    ]
    if (idle := definition.get("idle")) and not has_value(idle["minutes"], values, schema):
        found.append(f"idle names {idle['minutes']}, which the chart's values do not have.")
    if standby := definition.get("standby"):
        copied = standby.get("mirror", {}).get("values", {})
        found += [
            f"standby names {path}, which the chart's values do not have."
            for path in (standby["enabled"], *copied, *copied.values())
            if not has_value(path, values, schema)
        ]
    found += [
        f"{part} needs {path}, which the chart's values do not have."
        for part, paths in {**NEEDED_VALUES, "databases": ("databases", main_database_path(definition))}.items()
        for path in paths
        if part in definition and not has_value(path, values, schema)
        if not (path == "auth.username" and values.get("users"))  # the first of those is the main user then
    ]
    if suite := definition.get("conformance"):
        if suite["plan"] not in (plan["name"] for plan in plans):
            found.append(f"conformance names the plan {suite['plan']}, which is not in plans.")
        sizes = {"replicas", *(rule["path"] for rule in definition.get("scaling") or ())}
        if changed := sorted(path for path in sizes if find(suite.get("values", {}), path) is not None):
            found.append(f"conformance.values sets {changed[0]}, so another plan would be tested than it names.")
        if "binding" not in definition:
            found.append("conformance needs a binding, with which its test client logs in.")
    if "build" in definition:
        found += _build_problems(definition["build"], values, schema)
    found += _command_problems(definition)
    found += _console_problems(definition)
    found += _role_problems(definition)
    found += _probe_problems(definition)
    found += _upgrade_problems(definition)
    found += upkeep.problems(definition)
    found += pages.problems(definition)
    found += clients.problems(definition)
    for plan in plans:
        merged = merge([Layer("chart", values), Layer("plan", plan["values"])]).values
        if refused := validation.problems(schema, merged):
            found.append(f"The plan {plan['name']}: {validation.described(refused)}")
    return found


def _build_problems(build: Mapping[str, Any], values: Mapping[str, Any], schema: Mapping[str, Any]) -> list[str]:
    found = [
        f"build needs {path}, which the chart's values do not have."
        for path in ("source", "built", build.get("image"))
        if path and not has_value(path, values, schema)
    ]
    if ("image" in build) != ("script" in build):
        found.append("build needs both image and script, or neither.")
    return found


def backup_paths(backups: Mapping[str, Any]) -> list[str]:
    """Return the paths of the values that `backups` of a definition reads or sets."""
    restore = backups.get("restore") or {}
    named = [backups.get(key) for key in ("enabled", "destination", "schedule", "keep", "folder")]
    named += [backups.get("archive", {}).get(key) for key in ("secret", "folder", "restores")]
    return [path for path in (*named, restore.get("folder"), restore.get("time")) if path]


def _named_paths(definition: Mapping[str, Any]) -> Iterator[tuple[str, list[str]]]:
    """Yield (section, candidate paths) for each referenced value; with `per`, it may also be in that list's items."""
    for named in definition.get("outside", {}).values():
        yield from (("outside", [path]) for path in ([named] if isinstance(named, str) else named))
    if "addresses" in definition.get("public", {}):
        yield "public", [definition["public"]["addresses"]]
    for part in NAMING_VALUES:
        for entry in definition.get(part) or []:
            items = [f"{entry['per']}.*."] if "per" in entry else []
            in_conditions = (
                condition["path"] for key in ("when", "showIf") for condition in conditions(entry.get(key))
            )
            for path in (*_paths_of(part, entry), entry.get("confirm"), entry.get("times"), *in_conditions):
                if isinstance(path, str):
                    yield part, [path, *(item + path for item in items)]
            if items:
                yield part, [entry["per"]]
            if "own" in entry:
                yield part, [items[0] + entry["own"]]


def _paths_of(part: str, entry: Mapping[str, Any]) -> list[str | None]:
    """Return the value paths that the entry refers to, directly or through placeholders in its text."""
    if part in ("consoles", "download", "reports"):
        return NAMED_VALUE.findall(" ".join(entry["command"]))
    if part == "probe":
        return NAMED_VALUE.findall(" ".join([*entry.get("command", ()), entry.get("path", ""), entry.get("host", "")]))
    if part == "pages":  # here `path` is a URL path
        return NAMED_VALUE.findall(entry.get("path", ""))
    if part == "procedures":
        return [condition["path"] for condition in conditions(entry.get("upkeep", {}).get("when"))]
    if part == "disruptions":
        return [condition["path"] for condition in conditions(entry["to"])]
    if part == "endpoints":
        return [(entry.get("forward") or {}).get("nodes")]
    if part == "role":
        numbers = (entry.get("needs"), entry.get("leader", {}).get("per"))
        return [number["path"] for number in numbers if isinstance(number, Mapping)]
    if guide := entry.get("guided"):
        return [entry["path"], guide["previous"], *guide.get("set", ()), *guide.get("during", ())]
    return [entry.get("path")]


def _command_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield the problems with the commands: pod groups that exist only during scaling, and unknown components."""
    named = [*(definition.get("nodes") or []), *(definition.get("scaling") or [])]
    components = {entry["component"] for entry in named}
    if (find := definition.get("carry", {}).get("find")) and find["component"] not in components:
        yield f"carry names the component {find['component']}, which is not defined in nodes or scaling."
    for entry in definition.get("rebuild") or []:
        if entry["component"] not in components:
            yield f"rebuild names the component {entry['component']}, which is not defined in nodes or scaling."
    for part, sized in (("scaling", True), ("rebuild", True), ("upgrades", False), ("procedures", False)):
        for entry in definition.get(part) or []:
            listed = [c for key in COMMAND_LISTS for c in entry.get(key) or []]
            checks = [c for key, c in entry.get("guided", {}).items() if key in ("check", "checkBack")]
            for command in (*listed, *checks):
                what, pods, component = f"“{command['title']}” in {part}", command["pods"], command.get("component")
                if component and component not in components:
                    yield f"{what} names the component {component}, which is not defined in nodes or scaling."
                if pods in ("leaving", "staying", "joining") and not sized:
                    yield f"{what} runs in {pods} pods, which exist only during scaling."
                if pods in ("leaving", "joining") and component not in (None, entry.get("component")):
                    yield f"{what} runs in {pods} pods of {component}, but the entry scales {entry['component']}."


def _console_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield the problems with the consoles: duplicate names and unknown components."""
    named = [*(definition.get("nodes") or []), *(definition.get("scaling") or [])]
    components = {entry["component"] for entry in named}
    seen: set[str] = set()
    for console in definition.get("consoles") or []:
        if console["name"] in seen and "showIf" not in console:
            yield f"consoles has {console['name']} twice."
        seen.add(console["name"])
        if console.get("component") and console["component"] not in components:
            yield (
                f"The console {console['name']} names the component {console['component']}, "
                "which is not defined in nodes or scaling."
            )


def _role_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield the problems with `role`: unknown components, and a leader that nothing shows."""
    nodes = definition.get("nodes") or []
    components = {entry["component"] for entry in (*nodes, *(definition.get("scaling") or []))}
    asked = {entry["component"] for entry in nodes if "role" in entry and "container" in entry}
    for entry in definition.get("role") or []:
        component = entry["component"]
        if component not in components and "workload" not in entry:
            yield f"role names the component {component}, which is not defined in nodes or scaling."
        if "leader" in entry and "label" not in entry["leader"] and component not in asked:
            yield f"The leader of {component} needs a label, or a container and a role command in nodes."


def _probe_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield the problems with the probes: unknown components, and endpoints that take no plain HTTP."""
    named = [*(definition.get("nodes") or []), *(definition.get("scaling") or [])]
    components = {entry["component"] for entry in named}
    endpoints = {entry["name"] for entry in definition.get("endpoints") or [] if entry.get("protocol") == "http"}
    for entry in definition.get("probe") or []:
        if "component" in entry and entry["component"] not in components:
            yield f"probe names the component {entry['component']}, which is not defined in nodes or scaling."
        if "endpoint" in entry and entry["endpoint"] not in endpoints:
            yield f"probe names {entry['endpoint']}, which is not an endpoint with the protocol http."


def _upgrade_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    for entry in definition.get("upgrades") or []:
        if (entry.get("how") == "guided") != ("guided" in entry):
            yield "In upgrades, `how: guided` and the key `guided` need each other."
        for wanted in (entry["from"], entry["to"]):
            try:
                is_in_range("1.0.0", wanted)
            except ValueError:
                yield f"upgrades has {wanted!r}, which is not a version range."


def version_paths(definition: Mapping[str, Any]) -> list[str]:
    """Return the paths of the values that choose the server's version: those of `upgrades` and of version guards."""
    paths = [entry["path"] for entry in definition.get("upgrades") or []]
    paths += [guard["path"] for guard in definition.get("guards") or [] if guard["rule"] in VERSION_RULES]
    return list(dict.fromkeys(paths))


def has_value(path: str, values: Mapping[str, Any], schema: Mapping[str, Any]) -> bool:
    """Return whether a chart has the value, in its defaults or in its schema."""
    if find(values, path, _MISSING) is not _MISSING:
        return True
    return any(list(keys) == keys_of(path) for keys, _ in properties(schema))
