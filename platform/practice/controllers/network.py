"""Services and Ingresses: endpoints from ready pods, and addresses."""

from __future__ import annotations

import hashlib

from practice import events, pods
from practice.cluster import SimulatedCluster
from practice.kinds import Obj
from practice.resources import create, edit
from practice.store import Entry

_SLICES = "discovery.k8s.io"


def public_address(uid: str) -> str:
    """Return an object's stable address from the range reserved for documentation."""
    return f"203.0.113.{hashlib.sha256(uid.encode()).digest()[0] % 250 + 2}"


def reconcile_service(cluster: SimulatedCluster, entry: Entry) -> None:
    """Write the endpoints of a Service, and give a load balancer its address."""
    service = entry.obj()
    spec = service["spec"]
    if entry.terminating:
        return
    if selector := spec.get("selector"):
        members = []
        for one in cluster.store.each("pods", entry.namespace):
            if all(one.labels.get(k) == v for k, v in selector.items()):
                pod = one.obj()
                if pods.is_active(pod) and (pod.get("status") or {}).get("podIP"):
                    members.append(pod)
        _write_endpoints(cluster, service, members)
    if spec.get("type") == "LoadBalancer" and not ((service.get("status") or {}).get("loadBalancer") or {}).get(
        "ingress"
    ):
        if not cluster.settings.load_balancer:
            return
        if _early(cluster, entry):
            events.record(
                cluster, service, "Normal", "EnsuringLoadBalancer", "Ensuring load balancer", "service-controller"
            )
            return
        row = {"ip": public_address(entry.uid), "ipMode": "VIP"}
        edit(
            cluster,
            cluster.resource("services"),
            entry,
            lambda obj: obj.update(status={"loadBalancer": {"ingress": [row]}}),
            "status",
        )
        events.record(cluster, service, "Normal", "EnsuredLoadBalancer", "Ensured load balancer", "service-controller")


def _early(cluster: SimulatedCluster, entry: Entry) -> bool:
    controllers = cluster.controllers
    left = controllers.moment(entry.uid, "bound") + cluster.settings.ready_seconds - controllers.now()
    if left > 0:
        controllers.requeue(entry, left)
    return left > 0


def _port_number(port: Obj, pod: Obj | None) -> int:
    target = port.get("targetPort", port.get("port"))
    if isinstance(target, int):
        return target
    for container in (pod or {}).get("spec", {}).get("containers") or []:
        for one in container.get("ports") or []:
            if one.get("name") == target:
                return one["containerPort"]
    return port["port"]


def _target(pod: Obj) -> Obj:
    return {
        "kind": "Pod",
        "namespace": pod["metadata"]["namespace"],
        "name": pod["metadata"]["name"],
        "uid": pod["metadata"]["uid"],
    }


def _write_endpoints(cluster: SimulatedCluster, service: Obj, members: list[Obj]) -> None:
    meta, spec = service["metadata"], service["spec"]
    first = members[0] if members else None
    ports = [
        {k: v for k, v in (("name", p.get("name")), ("port", _port_number(p, first)), ("protocol", p["protocol"])) if v}
        for p in spec.get("ports") or []
    ]
    everyone = spec.get("publishNotReadyAddresses", False)

    def rows(ready: bool) -> list[Obj]:
        return [
            {"ip": p["status"]["podIP"], "nodeName": p["spec"]["nodeName"], "targetRef": _target(p)}
            for p in members
            if (pods.is_ready(p) or everyone) is ready
        ]

    subset: Obj = {"addresses": rows(True), "notReadyAddresses": rows(False), "ports": ports}
    subset = {k: v for k, v in subset.items() if v}
    _keep(
        cluster,
        "endpoints",
        meta,
        {
            "metadata": {"name": meta["name"], "labels": dict(meta.get("labels") or {})},
            "subsets": [subset] if members else [],
        },
    )
    _keep(
        cluster,
        f"endpointslices.{_SLICES}",
        meta,
        {
            "metadata": {
                "name": f"{meta['name']}-{hashlib.sha256(meta['uid'].encode()).hexdigest()[:5]}",
                "labels": {
                    **(meta.get("labels") or {}),
                    "kubernetes.io/service-name": meta["name"],
                    "endpointslice.kubernetes.io/managed-by": "endpointslice-controller.k8s.io",
                },
                "ownerReferences": [pods.owner_reference("v1", "Service", service)],
            },
            "addressType": "IPv4",
            "ports": ports,
            "endpoints": [
                {
                    "addresses": [p["status"]["podIP"]],
                    "nodeName": p["spec"]["nodeName"],
                    "targetRef": _target(p),
                    "conditions": {
                        "ready": pods.is_ready(p) or everyone,
                        "serving": pods.is_ready(p),
                        "terminating": False,
                    },
                }
                for p in members
            ],
        },
    )


def _keep(cluster: SimulatedCluster, key: str, meta: Obj, wanted: Obj) -> None:
    if key == "endpoints":
        wanted["metadata"]["ownerReferences"] = [
            {"apiVersion": "v1", "kind": "Service", "name": meta["name"], "uid": meta["uid"]}
        ]
    entry = cluster.store.get(key, meta["namespace"], wanted["metadata"]["name"])
    if entry is None:
        create(cluster, cluster.resource(key), meta["namespace"], wanted)
        return

    def write(obj: Obj) -> None:
        obj.update({k: v for k, v in wanted.items() if k != "metadata"})
        obj["metadata"].update(wanted["metadata"])

    edit(cluster, cluster.resource(key), entry, write)


def reconcile_ingress(cluster: SimulatedCluster, entry: Entry) -> None:
    """Assign an address to an Ingress of a known class."""
    ingress = entry.obj()
    name = ingress["spec"].get("ingressClassName") or (ingress["metadata"].get("annotations") or {}).get(
        "kubernetes.io/ingress.class", ""
    )
    if ((ingress.get("status") or {}).get("loadBalancer") or {}).get("ingress") or entry.terminating:
        return
    if cluster.store.get("ingressclasses.networking.k8s.io", "", name) is None or _early(cluster, entry):
        return
    row = {"ip": public_address(cluster.id)}
    edit(
        cluster,
        cluster.resource(entry.key),
        entry,
        lambda obj: obj.update(status={"loadBalancer": {"ingress": [row]}}),
        "status",
    )
    events.record(cluster, ingress, "Normal", "Sync", "Scheduled for sync", "ingress-controller")
