"""Subresources: status, scale, log, token, eviction, exec, portforward."""

from __future__ import annotations

from practice import deletion, logs, patch, ports, readings, resources, reviews
from practice.access import Identity
from practice.cluster import SimulatedCluster
from practice.kinds import Obj, ServedResource
from practice.messages import ApiAnswer, ApiTarget, Request, as_json, object_of, write_options
from practice.resources import Write
from practice.selectors import selector_matches
from practice.status import ApiError, no_such_path

_STREAMED = {"attach", "proxy"}


def patched(cluster: SimulatedCluster, request: Request, target: ApiTarget, how: Write) -> ApiAnswer:
    """Return the response to a patch of an object or a subresource."""
    resource, space, name, sub = target.resource, target.namespace or "", target.name, target.sub
    if request.content_type == "application/apply-patch+yaml":
        obj, new = resources.apply_patch(cluster, resource, space, name, object_of(request), how, sub)
        return as_json(obj, 201 if new else 200)
    return as_json(resources.change(cluster, resource, space, name, request.content_type, request.document(), how, sub))


def subresource(cluster: SimulatedCluster, request: Request, user: Identity, target: ApiTarget) -> ApiAnswer:
    """Return the response to a subresource request, such as status, scale, log, token or eviction."""
    resource, space, name, sub = target.resource, target.namespace or "", target.name, target.sub
    entry = resources.fetch(cluster, resource, space, name)
    if sub in _STREAMED:
        raise ApiError(501, "NotImplemented", f"a practice cluster runs no containers, so {sub} leads nowhere")
    if sub not in resource.subresources:
        raise no_such_path()
    if sub in ("log", "exec", "portforward"):
        return _from_container(cluster, request, user, target, entry.obj())
    if sub == "token":
        return as_json(reviews.token_request(cluster, resource, entry, object_of(request)), 201)
    if sub == "eviction":
        return _evict(cluster, resource, target)
    if sub == "scale":
        return _scale(cluster, request, user, target)
    how = write_options(request, user)
    if request.method == "GET":
        return ApiAnswer(entry.raw)
    if request.method == "PATCH":
        return patched(cluster, request, target, how)
    return as_json(resources.update(cluster, resource, entry, object_of(request), sub if sub == "status" else "", how))


def _from_container(
    cluster: SimulatedCluster, request: Request, user: Identity, target: ApiTarget, pod: Obj
) -> ApiAnswer:
    if target.sub == "exec":
        return ApiAnswer(command=readings.command_of(pod, request.query, request.headers), pod=pod)
    if target.sub == "portforward":  # over WebSocket it needs the verb get as well as create
        cluster.access.check(user, "get", target.resource, target.namespace or "", target.name, target.sub)
        port = ports.port_of(request.query, request.headers)
        return ApiAnswer(port=port, is_open=ports.listens(pod, port))
    logs.container_log(cluster, pod, request.query)  # raises before the response starts
    return ApiAnswer(content_type="text/plain", stream=logs.stream(cluster, target.namespace or "", pod, request.query))


def _scale(cluster: SimulatedCluster, request: Request, user: Identity, target: ApiTarget) -> ApiAnswer:
    resource, how = target.resource, write_options(request, user)
    entry = resources.fetch(cluster, resource, target.namespace or "", target.name)
    obj = entry.obj()
    if request.method == "GET":
        return as_json(resources.scale_of(resource, obj))
    scale = resources.scale_of(resource, obj)
    body = request.document()
    if request.method == "PATCH":
        body = patch.json_patch(scale, body) if isinstance(body, list) else patch.merge_patch(scale, body)
    obj["spec"]["replicas"] = (body.get("spec") or {}).get("replicas", 0)
    if version := (body.get("metadata") or {}).get("resourceVersion"):
        obj["metadata"]["resourceVersion"] = version
    return as_json(resources.scale_of(resource, resources.update(cluster, resource, entry, obj, "", how)))


def _evict(cluster: SimulatedCluster, resource: ServedResource, target: ApiTarget) -> ApiAnswer:
    entry = resources.fetch(cluster, resource, target.namespace or "", target.name)
    for one in cluster.store.each("poddisruptionbudgets.policy", entry.namespace):
        budget = one.obj()
        if selector_matches(budget["spec"].get("selector"), entry.labels) and not (budget.get("status") or {}).get(
            "disruptionsAllowed"
        ):
            raise ApiError(
                429,
                "TooManyRequests",
                "Cannot evict pod as it would violate the pod's disruption budget.",
                {
                    "causes": [
                        {
                            "reason": "DisruptionBudget",
                            "message": f"The disruption budget {one.name} needs more healthy pods",
                        }
                    ]
                },
            )
    deletion.delete(cluster, resource, entry, {})
    return as_json({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201}, 201)
