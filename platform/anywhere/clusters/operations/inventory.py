"""Read a cluster's inventory; resources that the credential may not list are omitted and named in `unseen`."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.utils import timezone

from anywhere.clusters.models import Cluster
from anywhere.clusters.rules import facts
from anywhere.clusters.rules import inventory as rules
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.kubernetes.objects import text_at

EVERY_SECONDS = 300
PAUSE = timedelta(seconds=5)  # debounces a burst of changes into one read
METRICS, SNAPSHOTS = "metrics.k8s.io/", "snapshot.storage.k8s.io/"
COREDNS = ("coredns", "rke2-coredns-rke2-coredns")  # the names of its ConfigMap in kube-system
FROM_HOST = ("storage_classes", "ingress_classes", "dns_domain", "ip_family", "selinux")  # a guest may not read these
Objects = list[dict[str, Any]]


class InventoryReader:
    """Lists objects through one gateway and records which resources could not be read."""

    def __init__(self, kubernetes: KubernetesGateway, namespace: str) -> None:
        self.kubernetes, self.namespace = kubernetes, namespace
        self.unseen: list[str] = []

    def list_cluster_wide(self, resource: str, name: str) -> Objects | None:
        """Return all objects of a cluster-scoped resource, or None when they cannot be listed."""
        try:
            return self.kubernetes.list(resource)
        except Forbidden, NotFound:
            self.unseen.append(name)
            return None

    def list_namespaced(self, resource: str, name: str) -> Objects | None:
        """Return the objects of a namespaced resource: of all namespaces, or of the one the access is restricted to."""
        try:
            return self.kubernetes.list(resource, self.namespace or None)
        except Forbidden, NotFound:
            self.unseen.append(name)
            return None


def read(kubernetes: KubernetesGateway, namespace: str = "") -> dict[str, Any]:
    """Return the inventory document; `namespace` restricts it to what is visible from one namespace.

    Parts that cannot be read are None and are named in `unseen`.
    """
    reader = InventoryReader(kubernetes, namespace)
    version = kubernetes.version().git_version
    raw_nodes = reader.list_cluster_wide(kinds.collection("Node"), "nodes")
    raw_pods = reader.list_namespaced(kinds.collection("Pod"), "pods")
    if namespace:  # the pods of one namespace say nothing about the free capacity of nodes
        raw_pods = None
        reader.unseen.append("pods")
    nodes = None if raw_nodes is None else rules.nodes(raw_nodes, raw_pods)
    storage = reader.list_cluster_wide(kinds.collection("StorageClass"), "storage_classes")
    ingress = reader.list_cluster_wide(kinds.collection("IngressClass"), "ingress_classes")
    known = _versions(kubernetes)
    services = reader.list_namespaced(kinds.collection("Service"), "services") or []
    return {
        "version": version.lstrip("v"),
        "platform": rules.platform(raw_nodes or [], version),
        "dns_domain": _dns_domain(reader),
        "ip_family": facts.ip_family(services),
        "openshift": any(one.startswith(facts.OPENSHIFT_API) for one in known or ()),
        "selinux": facts.has_selinux(raw_nodes or []),
        "nodes": nodes,
        "totals": None if nodes is None else rules.totals(nodes),
        "largest_pod": None if nodes is None else rules.largest_pod(nodes),
        "storage_classes": None if storage is None else rules.storage_classes(storage),
        "ingress_classes": None if ingress is None else rules.ingress_classes(ingress),
        "gateways": _gateways(reader, known),
        "load_balancer": rules.load_balancer(services),
        "metrics_api": None if known is None else any(one.startswith(METRICS) for one in known),
        "snapshots": None if known is None else any(one.startswith(SNAPSHOTS) for one in known),
        "namespaces": _namespaces(reader),
        "quotas": rules.quotas(reader.list_namespaced(kinds.collection("ResourceQuota"), "quotas") or []),
        "limit_ranges": rules.limit_ranges(
            reader.list_namespaced(kinds.collection("LimitRange"), "limit_ranges") or []
        ),
        "unseen": reader.unseen,
    }


def _dns_domain(reader: InventoryReader) -> str:
    """Return the domain that CoreDNS serves, else the one in the issuer of tokens; "" if neither tells."""
    for name in () if reader.namespace else COREDNS:
        with suppress(Forbidden):
            settings = reader.kubernetes.find(Ref.named("ConfigMap", name, "kube-system"))
            if domain := facts.domain_in_corefile(text_at(settings, "data", "Corefile")):
                return domain
    try:  # every service account may read this
        discovery = reader.kubernetes.request("GET", "/.well-known/openid-configuration")
    except GatewayError:  # a proxy in front of the API server may answer with anything
        return ""
    return facts.domain_in_issuer(text_at(discovery, "issuer"))


def _gateways(reader: InventoryReader, known: Sequence[str] | None) -> list[dict[str, Any]]:
    """Return the Gateways that the credential may list.

    Always query the cluster: the cached discovery data may predate the installation of the Gateway API.
    """
    try:
        found = reader.kubernetes.list(f"{rules.GATEWAY_API}/gateways", reader.namespace or None)
    except NotFound:
        return []
    except Forbidden:
        if rules.GATEWAY_API in (known or ()):
            reader.unseen.append("gateways")
        return []
    return rules.gateways(found)


def _versions(kubernetes: KubernetesGateway) -> list[str] | None:
    try:
        return list(kubernetes.api_versions())
    except Forbidden, NotFound:
        return None


def _namespaces(reader: InventoryReader) -> list[dict[str, Any]]:
    if not reader.namespace:
        return rules.namespaces(reader.list_cluster_wide(kinds.collection("Namespace"), "namespaces") or [])
    try:
        return rules.namespaces([reader.kubernetes.get(Ref.named("Namespace", reader.namespace))])
    except Forbidden, NotFound:
        reader.unseen.append("namespaces")
        return [{"name": reader.namespace, "pod_security": "", "terminating": False}]


def save(
    cluster: Cluster, document: dict[str, Any], now: datetime | None = None, due_in_seconds: float = EVERY_SECONDS
) -> None:
    """Save the document as the cluster's inventory, with the current time."""
    now = now or timezone.now()
    if cluster.host and cluster.host.inventory:
        taken = {key: cluster.host.inventory[key] for key in FROM_HOST if key in cluster.host.inventory}
        document = {**document, **taken, "unseen": [key for key in document["unseen"] if taken.get(key) is None]}
    if not document.get("dns_domain") and (learnt := (cluster.inventory or {}).get("dns_domain")):
        document = {**document, "dns_domain": learnt}  # one failed request must not give new services another one
    Cluster.objects.filter(pk=cluster.pk).update(
        inventory=document, inventory_at=now, inventory_due_at=now + timedelta(seconds=due_in_seconds)
    )


def read_soon(cluster: UUID, now: datetime | None = None) -> None:
    """Schedule another read of the inventory: the cluster's pods have changed, and with them its free capacity."""
    due = (now or timezone.now()) + PAUSE
    Cluster.objects.filter(pk=cluster, inventory_due_at__gt=due).update(inventory_due_at=due)
