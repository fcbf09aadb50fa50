"""API discovery: the kinds that a cluster serves and their URL paths."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from anywhere.kubernetes.errors import GatewayError, NotFound
from anywhere.kubernetes.kinds import RESOURCES, Resource

_AGGREGATED = (
    "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,"
    "application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json"
)

Table = dict[tuple[str, str], Resource]
Fetch = Callable[[str, str], Any]


class Discovery:
    """The kinds of one cluster. `fetch(path, accept)` gives decoded JSON."""

    def __init__(self, fetch: Fetch) -> None:
        self.fetch = fetch
        self._groups: dict[str, Table] = {}

    def resource(self, api_version: str, kind: str) -> Resource:
        """Return a kind's resource; only kinds that are not built in are looked up. Raise NotFound."""
        built_in = RESOURCES.get((api_version, kind))
        if built_in:
            return built_in
        group = self._groups.get(api_version)
        if group is None:
            group = self._groups[api_version] = self._one_group(api_version)
        found = group.get((api_version, kind))
        if found is None:
            self._groups.pop(api_version, None)  # it may be defined in a moment
            raise NotFound(f"The cluster does not serve {kind} of {api_version}.", code="cluster.unknown_kind")
        return found

    def _one_group(self, api_version: str) -> Table:
        root = Resource(api_version, "", namespaced=False).root
        try:
            return _read_legacy(api_version, self.fetch(root, "application/json"))
        except NotFound as exc:
            raise NotFound(f"The cluster does not serve {api_version}.", code="cluster.unknown_kind") from exc

    def api_versions(self) -> list[str]:
        """Return "group/version" and "group/version/Kind" of everything the cluster knows, sorted.

        It is read each time: charts render other objects as soon as a kind is added, and Helm has no cache either.
        """
        table = self._all()
        return sorted({version for version, _ in table} | {f"{version}/{kind}" for version, kind in table})

    def _all(self) -> Table:
        table: Table = {}
        for root in ("/api", "/apis"):
            answer = self.fetch(root, _AGGREGATED)
            if isinstance(answer, Mapping) and answer.get("kind") == "APIGroupDiscoveryList":
                table |= _read_aggregated(answer)
            else:
                table |= self._by_group(root, answer)
        return table

    def _by_group(self, root: str, answer: Any) -> Table:
        table: Table = {}
        if root == "/api":
            versions = list(answer.get("versions") or [])
        else:
            versions = [v["groupVersion"] for g in answer.get("groups") or [] for v in g.get("versions") or []]
        for version in versions:
            try:
                table |= _read_legacy(version, self.fetch(f"{root}/{version}", "application/json"))
            except GatewayError as error:
                if error.code == "cluster.unreachable" and not error.detail.startswith("HTTP"):
                    raise
        return table


def _read_legacy(api_version: str, answer: Any) -> Table:
    resources = answer.get("resources") or [] if isinstance(answer, Mapping) else []
    return {
        (api_version, entry["kind"]): Resource(api_version, entry["name"], bool(entry.get("namespaced")))
        for entry in resources
        if "/" not in entry.get("name", "/")
    }


def _read_aggregated(answer: Mapping[str, Any]) -> Table:
    table: Table = {}
    for group in answer.get("items") or []:
        name = (group.get("metadata") or {}).get("name") or ""
        for version in group.get("versions") or []:
            api_version = f"{name}/{version['version']}" if name else version["version"]
            for entry in version.get("resources") or []:
                kind = (entry.get("responseKind") or {}).get("kind") or ""
                if kind:
                    resource = Resource(api_version, entry["resource"], entry.get("scope") == "Namespaced")
                    table.setdefault((api_version, kind), resource)
    return table
