"""The admin API: create, configure, seed and delete practice clusters, and read their request counts."""

from __future__ import annotations

import base64

from practice.cluster import SimulatedCluster
from practice.kinds import Obj
from practice.seed import seed
from practice.status import ApiError, bad_request
from practice.world import World


def kubeconfig(server: str, authority: str, token: str) -> Obj:
    """Return a kubeconfig with one context for this server and token."""
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "practice",
        "preferences": {},
        "clusters": [
            {
                "name": "practice",
                "cluster": {
                    "server": server,
                    "certificate-authority-data": base64.b64encode(authority.encode()).decode(),
                },
            }
        ],
        "users": [{"name": "practice-admin", "user": {"token": token}}],
        "contexts": [{"name": "practice", "context": {"cluster": "practice", "user": "practice-admin"}}],
    }


def administer(
    world: World, cluster: SimulatedCluster | None, method: str, parts: list[str], values: Obj, url: str
) -> Obj:
    """Handle a request to the admin API and return the response body; raise ApiError on failure."""
    if not isinstance(values, dict):
        raise bad_request("the body is an object")
    if not parts or not parts[0]:
        if method == "POST":
            made, token = world.create(values.get("settings"))
            server = f"{url}/clusters/{made.id}"
            return {**_facts(made), "server": server, "kubeconfig": kubeconfig(server, made.authority, token)}
        raise ApiError(405, "MethodNotAllowed", "clusters are made with POST")
    if cluster is None:
        raise ApiError(404, "NotFound", "there is no such practice cluster")
    if len(parts) == 1:
        if method == "DELETE":
            world.delete(cluster.id)
            return {"deleted": cluster.id}
        if method == "GET":
            return _facts(cluster)
    return _control(world, cluster, method, "/".join(parts[2:]), values)


def _facts(cluster: SimulatedCluster) -> Obj:
    return {"id": cluster.id, "created": cluster.store.facts.get("created"), "settings": cluster.settings.document()}


def _control(world: World, cluster: SimulatedCluster, method: str, what: str, values: Obj) -> Obj:
    if what == "" and method == "GET":
        return cluster.settings.document()
    if what == "" and method in ("PUT", "PATCH"):
        return world.configure(cluster, values).document()
    if what == "seed" and method == "POST":
        return seed(
            cluster, **{k: int(v) for k, v in values.items() if k in ("releases", "revisions", "pods", "namespaces")}
        )
    if what == "requests" and method == "GET":
        return cluster.counting.document()
    if what == "requests" and method == "DELETE":
        cluster.counting.clear()
        return cluster.counting.document()
    raise ApiError(404, "NotFound", "there is settings (GET, PUT), seed (POST) and requests (GET, DELETE)")
