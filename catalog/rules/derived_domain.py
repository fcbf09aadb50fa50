"""The `domain` of a chart without package.yaml: guessed from the usual shapes of `ingress`, confirmed by rendering."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from catalog.rules.values import find, put

HOST, SECRET, ANNOTATION = "shared.example.org", "shared-certificate", "example.org/shared"
HOST_PATHS = ("ingress.hostname", "ingress.host", "ingress.hosts.0.host", "ingress.hosts.0")
TLS_LISTS = ("ingress.tls", "ingress.extraTls")
_MISSING = object()


def guess(values: Mapping[str, Any]) -> dict[str, str]:
    """Guess the value paths that configure a domain; empty if the values have no known ingress structure."""
    host = next((path for path in HOST_PATHS if isinstance(find(values, path, _MISSING), str | None)), None)
    if host is None or not isinstance(find(values, "ingress.enabled"), bool):
        return {}
    paths = {"host": host, "enabled": "ingress.enabled", "annotations": "ingress.annotations"}
    tls = next((path for path in TLS_LISTS if isinstance(find(values, path), list)), None)
    return paths | ({"tlsList": tls} if tls else {})


def trial_values(paths: Mapping[str, str], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return values that set each of the paths to something that is recognized in the rendered objects."""
    found = put({"ingress": values["ingress"]}, paths["enabled"], True)
    found = put(put(found, paths["host"], HOST), paths["annotations"], {ANNOTATION: "yes"})
    return put(found, paths["tlsList"], [{"secretName": SECRET, "hosts": [HOST]}]) if "tlsList" in paths else found


def confirmed(paths: Mapping[str, str], objects: Iterable[Mapping[str, Any]]) -> dict[str, str]:
    """Return the paths whose trial values appear in an Ingress; empty unless it routes only the trial host."""
    for ingress in (obj for obj in objects if obj.get("kind") == "Ingress"):
        if find(ingress, "spec.rules.0.host") != HOST or not find(ingress, "spec.rules.0.http.paths"):
            continue
        if find(ingress, "spec.rules.1"):  # sharing would also open a host that nobody asked for
            return {}
        arrived = {
            "annotations": find(ingress, "metadata.annotations." + ANNOTATION.replace(".", "\\.")) is not None,
            "tlsList": find(ingress, "spec.tls.0") == {"secretName": SECRET, "hosts": [HOST]},
        }
        return {key: path for key, path in paths.items() if arrived.get(key, True)}
    return {}
