"""The layer of values that a cluster's facts give a chart, below the plan and the user's values. Pure.

A fact reaches the values that have its usual name or default, so charts of others take it too.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from anywhere.clusters.rules.facts import DEFAULT_DOMAIN
from catalog.rules.values import Values, find, keys_of, overlay, path_of, put
from services.core.rules.values.edits import is_named, patched

ClusterFacts = Mapping[str, Any]
REGISTRY = "global.imageRegistry"
INDEXES = {"pypi_mirror": "https://pypi.org/simple", "maven_mirror": "https://repo1.maven.org/maven2"}
_FIXED = ("dns_domain", "openshift")  # addresses and the owners of files depend on them
_PUBLIC_REGISTRIES = ("docker.io", "quay.io")  # stacks name these in their members' values
_ALLOWS_MIRROR = "global.security.allowInsecureImages"  # Bitnami's charts refuse any other registry without it


def values(
    facts: ClusterFacts, defaults: Mapping[str, Any], schema: Mapping[str, Any], own: Mapping[str, Any]
) -> Values:
    """Return the layer for a chart with these defaults and this schema, given the user's own values."""
    chosen: dict[str, Any] = {}
    for name in INDEXES.keys() & facts.keys():
        chosen |= dict.fromkeys(index_paths(name, defaults), facts[name])
    if domain := facts.get("dns_domain"):
        usual = (path for path, value in scalars(defaults) if value == DEFAULT_DOMAIN)
        chosen |= {path: domain for path in usual if keys_of(path)[-1] == "clusterDomain"}
    if facts.get("openshift") and find(defaults, "global.openshift") is False:
        chosen["global.openshift"] = True
    if facts.get("selinux") and find(schema, "properties.global.properties.seLinux.type") == "boolean":
        chosen["global.seLinux"] = True
    if mirror := facts.get("image_mirror"):
        chosen |= dict.fromkeys(_registry_paths(defaults, own), mirror)
        if find(defaults, _ALLOWS_MIRROR) is False:
            chosen[_ALLOWS_MIRROR] = True
    layer: Values = {}
    for path, value in sorted(chosen.items()):
        layer = put(layer, path, value)
    return layer


def separated(
    facts: ClusterFacts,
    defaults: Mapping[str, Any],
    schema: Mapping[str, Any],
    plan: Mapping[str, Any],
    given: Mapping[str, Any],
) -> tuple[dict[str, Any], Values]:
    """Return the facts that a running release has already, and its values without those that these facts set.

    A fact that would change what Helm is given is left out.
    """
    taken: dict[str, Any] = {}
    own = dict(given)
    for name, fact in facts.items():
        tried, rest = {**taken, name: fact}, own
        for above in ({}, own):  # a registry of the user's own decides which values have the mirror
            for path, value in scalars(values({name: fact}, defaults, schema, above)):
                if find(rest, path) == value:
                    rest = patched(rest, put({}, path, None))
        if overlay([values(tried, defaults, schema, rest), plan, rest]) == overlay([plan, given]):
            taken, own = tried, rest
    return taken, own


def refreshed(taken: ClusterFacts, current: ClusterFacts) -> dict[str, Any]:
    """Return the cluster's current facts for an installed service, which keeps those that it cannot change."""
    kept = {name: value for name, value in taken.items() if name in _FIXED}
    return kept | {name: value for name, value in current.items() if name not in _FIXED}


def image_mirror(facts: ClusterFacts, merged: Mapping[str, Any], own: Mapping[str, Any]) -> str:
    """Return the registry of the images that the portal runs beside a service; "" for the public ones."""
    return str(find(merged, REGISTRY) or ("" if is_named(own, REGISTRY) else facts.get("image_mirror", "")))


def index_paths(name: str, defaults: Mapping[str, Any]) -> list[str]:
    """Return the values whose default is the public address that the mirror `name` replaces."""
    return [path for path, value in scalars(defaults) if value == INDEXES[name]]


def scalars(node: Mapping[str, Any], keys: tuple[str, ...] = ()) -> Iterator[tuple[str, Any]]:
    """Yield the path and value of each entry that is no map. A layer cannot change a part of a list."""
    for key, value in node.items():
        if isinstance(value, Mapping):
            yield from scalars(value, (*keys, key))
        else:
            yield path_of((*keys, key)), value


def _registry_paths(defaults: Mapping[str, Any], own: Mapping[str, Any]) -> list[str]:
    """Return the value for all images; or that of each image, so that a registry of the user's own stays in effect."""
    if is_named(own, REGISTRY):
        return []
    known = dict(scalars(defaults))
    each = [
        path for path in known if path.endswith(".registry") and f"{path.removesuffix('registry')}repository" in known
    ]
    has_own = any(find(own, path) not in (None, known[path], *_PUBLIC_REGISTRIES) for path in each)
    return [REGISTRY] if REGISTRY in known and not has_own else each
