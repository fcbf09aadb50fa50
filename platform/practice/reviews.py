"""Authentication and authorization reviews, and token requests."""

from __future__ import annotations

from practice.access import Identity
from practice.clock import stamp
from practice.cluster import SimulatedCluster
from practice.kinds import Obj, ServedResource
from practice.status import invalid
from practice.store import Entry

REVIEWS = {
    "tokenreviews",
    "selfsubjectreviews",
    "selfsubjectaccessreviews",
    "selfsubjectrulesreviews",
    "subjectaccessreviews",
}


def _info(user: Identity) -> Obj:
    return {"username": user.name, "groups": list(user.groups), **({"uid": user.uid} if user.uid else {})}


def review(cluster: SimulatedCluster, resource: ServedResource, user: Identity, body: Obj) -> Obj:
    """Return the body with its status filled in."""
    spec = body.get("spec") or {}
    answer = {
        **body,
        "kind": resource.kind,
        "apiVersion": resource.group_version,
        "metadata": {**(body.get("metadata") or {}), "creationTimestamp": None},
    }
    if resource.plural == "tokenreviews":
        found = cluster.access.user(spec.get("token", ""))
        answer["status"] = {"authenticated": True, "user": _info(found)} if found else {"authenticated": False}
    elif resource.plural == "selfsubjectreviews":
        answer["status"] = {"userInfo": _info(user)}
    elif resource.plural == "selfsubjectrulesreviews":
        rules = cluster.access.rules(user, spec.get("namespace", ""))
        answer["status"] = {
            "resourceRules": [r for r in rules if "resources" in r],
            "incomplete": False,
            "nonResourceRules": [r for r in rules if "nonResourceURLs" in r],
        }
    else:
        if resource.plural == "subjectaccessreviews":
            user = Identity(spec.get("user", ""), tuple(spec.get("groups") or ()))
        answer["status"] = {"allowed": _allowed(cluster, user, spec)}
    return answer


def _allowed(cluster: SimulatedCluster, user: Identity, spec: Obj) -> bool:
    wanted = spec.get("resourceAttributes")
    if wanted is None:
        return any("*" in (rule.get("nonResourceURLs") or []) for rule in cluster.access.rules(user, ""))
    name, sub = wanted.get("resource", ""), wanted.get("subresource", "")
    return cluster.access.allows(
        user,
        wanted.get("verb", ""),
        wanted.get("group", ""),
        f"{name}/{sub}" if sub else name,
        wanted.get("namespace", ""),
        wanted.get("name", ""),
    )


def token_request(cluster: SimulatedCluster, resource: ServedResource, entry: Entry, body: Obj) -> Obj:
    """Issue a new token for a service account and return it."""
    spec = body.get("spec") or {}
    seconds = spec.get("expirationSeconds") or 3600
    if seconds < 600:
        request = ServedResource("authentication.k8s.io", "v1", "tokenrequests", "TokenRequest", True)
        raise invalid(
            request,
            "",
            [
                (
                    "spec.expirationSeconds",
                    "FieldValueInvalid",
                    f"Invalid value: {seconds}: may not specify a duration less than 10 minutes",
                )
            ],
        )
    audiences = spec.get("audiences") or ["https://kubernetes.default.svc.cluster.local"]
    token, ends = cluster.access.issue(entry.namespace, entry.name, entry.uid, seconds, audiences)
    return {
        "kind": "TokenRequest",
        "apiVersion": "authentication.k8s.io/v1",
        "metadata": {"name": entry.name, "namespace": entry.namespace, "creationTimestamp": stamp()},
        "spec": {"audiences": audiences, "expirationSeconds": seconds},
        "status": {"token": token, "expirationTimestamp": stamp(ends)},
    }
