"""The steps that verify a package, the values of its scratch service, and its report."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from anywhere.kubernetes.objects import Raw, mappings_at, name_of, text_at
from catalog.rules.conformance import CHECKS
from catalog.rules.values import find, put
from services.core.rules.values import cluster_layer
from services.core.rules.values.edits import patched

NAMESPACE = "anywhere-verify"
DEFAULT_PACKAGES = ("anywhere/postgresql", "anywhere/valkey", "anywhere/webapp")
REGISTRY = "anywhere/registry"
APP = {"source": {"builder": "static", "files": {"index.html": "It works.\n"}}, "health": {"path": "/"}}
PATHS = {"storage_class": "persistence.storageClass", "image_registry": cluster_layer.REGISTRY}
TITLES = {
    "registry": "Install a registry for the build",
    "app": "Build, deploy and probe a small app",
    "install": "Install and probe",
    "backup": "Back up",
    "restore": "Restore and probe",
    "remove": "Remove",
}
SUITE_TITLES = {**CHECKS, "remove": TITLES["remove"]}
WARNING = "Warning: "  # begins the detail of a probe that has not passed, where that fails no operation
WORDS = {"done": "passed", "failed": "FAILED", "skipped": "not checked", "needless": "not needed, it has no volumes"}


def is_app(definition: Mapping[str, Any]) -> bool:
    """Return whether a package runs an app that is built from its user's source."""
    return definition.get("build") == {}


def parts(definition: Mapping[str, Any], *, has_registry: bool) -> list[str]:
    """Return the checks of a package, in their order."""
    if is_app(definition):
        return [*([] if has_registry else ["registry"]), "app", "remove"]
    return ["install", "backup", "restore", "remove"]


def values(definition: Mapping[str, Any], defaults: Mapping[str, Any], options: Mapping[str, str]) -> dict[str, Any]:
    """Return the values of a scratch service; an option reaches the charts that have its usual path."""
    chosen: dict[str, Any] = dict(APP) if is_app(definition) else {}
    for option, value in options.items():
        for path in _paths(option, defaults):
            chosen = put(chosen, path, value)
    return chosen


def _paths(option: str, defaults: Mapping[str, Any]) -> list[str]:
    if option in cluster_layer.INDEXES:
        return cluster_layer.index_paths(option, defaults)
    return [PATHS[option]] if find(defaults, PATHS[option]) is not None else []


def suite_values(
    definition: Mapping[str, Any], defaults: Mapping[str, Any], options: Mapping[str, str], *, is_monitored: bool
) -> dict[str, Any]:
    """Return the values with which the suite installs its plan; metrics are on where their alert rules can be tried."""
    has_metrics = is_monitored and find(defaults, "metrics.enabled") is not None
    chosen = patched({"metrics": {"enabled": True}} if has_metrics else {}, definition["conformance"].get("values", {}))
    return patched(chosen, values({}, defaults, options))


def without_new(chosen: Mapping[str, Any], defaults: Mapping[str, Any], earlier: Mapping[str, Any]) -> dict[str, Any]:
    """Return values for an earlier version: without those that only the later one has in its `defaults`."""
    kept = {key: value for key, value in chosen.items() if key in earlier or key not in defaults}
    for key, value in kept.items():
        if all(isinstance(one, Mapping) for one in (value, defaults.get(key), earlier.get(key))):
            kept[key] = without_new(value, defaults[key], earlier[key])
    return kept


def environment(portal: str, kubernetes: str, nodes: Iterable[Raw], options: Mapping[str, str]) -> list[str]:
    """Return the lines that describe the portal and the cluster, without names and addresses."""
    keys = ("architecture", "osImage", "containerRuntimeVersion", "kubeletVersion")
    kinds = {", ".join(filter(None, (text_at(node, "status", "nodeInfo", key) for key in keys))) for node in nodes}
    return [
        f"Anywhere {portal}, Kubernetes {kubernetes or 'unknown'}",
        *(f"Nodes: {kind}" for kind in sorted(kinds) or ["not visible"]),
        *(f"{PATHS.get(option, option)}: {value}" for option, value in sorted(options.items())),
    ]


def images(pods: Iterable[Raw], service: str) -> list[str]:
    """Return the images of a service's pods, each with its digest once a node has pulled it."""
    found = set()
    for pod in (pod for pod in pods if name_of(pod).startswith(service)):
        for kind, statuses in (("initContainers", "initContainerStatuses"), ("containers", "containerStatuses")):
            pulled = {one["name"]: text_at(one, "imageID") for one in mappings_at(pod, "status", statuses)}
            for container in mappings_at(pod, "spec", kind):
                digest = pulled.get(container["name"], "").rpartition("@")[2] or "not pulled"
                found.add(f"{text_at(container, 'image').partition('@')[0]} ({digest})")
    return sorted(found)


def why_not_probed(steps: Iterable[Mapping[str, Any]]) -> str:
    """Return why an operation that has succeeded got no answer as a client; "" if its probe has passed."""
    probe = next((step for step in steps if step["name"] == "probe"), {})
    detail = str(probe.get("detail", ""))
    if detail.startswith(WARNING):
        return detail.removeprefix(WARNING)
    return "" if probe.get("state") == "done" else f"It was not probed. {detail}"


def failure_lines(error: Mapping[str, Any]) -> list[str]:
    """Return an operation's error as one line, followed by the cluster's own words and the end of the log."""
    cause, detail = error.get("cause") or {}, error.get("detail") or ""
    message = [cause["message"]] if cause.get("message") and cause["message"] not in detail else []
    return [f"{error['title']}. {detail} [{error['code']}]", *message, *(cause.get("log_tail") or [])[-10:]]


def package_report(title: str, checks: Sequence[tuple[str, str, Sequence[str]]], used: Sequence[str]) -> list[str]:
    """Return the lines about a package, given the title, the state and the explanation of each check."""
    lines = [title]
    for check, state, explanation in checks:
        lines += [f"  {check}: {WORDS[state]}", *(f"    {line}" for line in explanation)]
    return lines + [f"  Image: {image}" for image in used]
