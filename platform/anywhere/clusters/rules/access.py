"""What the portal creates in a cluster for itself: a namespace, a service account, and exactly these permissions.

There are two modes: cluster-wide (ClusterRole), and one namespace (Role) when the credential may not create cluster
roles or the user chose a namespace. All objects descend from one owner, so deleting the cluster role (or the system
namespace; in namespace mode, the service account) deletes them all. Each registration has its own account, so several
registrations, even of different organizations or portals, can share a cluster without interfering.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterable, Sequence
from dataclasses import asdict, dataclass
from functools import cache
from itertools import product
from typing import Any

import yaml

from anywhere.kubernetes.kinds import KINDS, SCALABLE, Kind, group_of, groups, named, plurals

SYSTEM_NAMESPACE = "anywhere-system"
LABELS = {"app.kubernetes.io/name": "anywhere", "app.kubernetes.io/managed-by": "anywhere"}
REGISTRATION = "anywhere/registration"  # annotation on the service account: the id of the cluster it was created for

# What does not work without a rule. Those that are required are recognized by these constants.
NO_INSTALL = "Services cannot be installed."
NO_HEALTH = "The health of services is unknown."
ONE_NAMESPACE = "Services can be installed only in one namespace."
TOKEN_NOT_RENEWED = "The given token cannot be renewed: upload a new kubeconfig before it expires."

READ = ("get", "list", "watch")
WRITE = ("get", "list", "watch", "create", "update", "patch", "delete")
WRITE_MANY = (*WRITE, "deletecollection")

METRICS_ACCOUNT, METRICS_NAMESPACE = "anywhere-metrics", "monitoring"  # under which the package `monitoring` runs
# Names in the service proxy's format: the package's Prometheus, and those of popular charts.
PROMETHEUS = (
    "http:prometheus:9090", "http:prometheus-operated:9090", "http:prometheus-k8s:9090", "http:prometheus-server:80",
)  # fmt: skip

HasPermission = Callable[[str, str, str], bool]  # verb, group, resource


@dataclass(frozen=True)
class AccessRule:
    """One rule of a role with the reason for it; `without` says what does not work when it is missing."""

    api_groups: tuple[str, ...]
    resources: tuple[str, ...]
    verbs: tuple[str, ...]
    why: str
    without: str = ""
    resource_names: tuple[str, ...] = ()

    def as_dict(self) -> dict[str, Any]:
        """Return the rule as the API serializes it."""
        return {key: value for key, value in asdict(self).items() if key != "without"}

    def as_policy(self) -> dict[str, Any]:
        """Return the rule as an RBAC PolicyRule."""
        policy: dict[str, Any] = {
            "apiGroups": list(self.api_groups),
            "resources": list(self.resources),
            "verbs": list(self.verbs),
        }
        if self.resource_names:
            policy["resourceNames"] = list(self.resource_names)
        return policy


def _rule_for(kinds: tuple[str, ...], verbs: tuple[str, ...], why: str, without: str = "") -> AccessRule:
    """Return a rule for kinds of the registry, which has their API groups and plurals."""
    return AccessRule(groups(*kinds), plurals(*kinds), verbs, why, without)


# Not `kinds.WORKLOADS`: that has another order and ReplicationController, so it would change the roles in clusters.
_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")
_NAMESPACED = (
    AccessRule(
        groups(*_WORKLOADS),
        plurals(*_WORKLOADS) + tuple(f"{named(kind).resource.plural}/scale" for kind in _WORKLOADS if kind in SCALABLE),
        WRITE,
        "Services run as these workloads; installing, changing and scaling writes them.",
        NO_INSTALL,
    ),
    _rule_for(
        ("Job", "CronJob"),
        WRITE,
        "Packages run one-off and scheduled jobs.",
        "Packages with jobs fail.",
    ),
    _rule_for(
        ("Pod",),
        WRITE_MANY,
        "Health is read from pods; a stuck one is deleted so that it is recreated; tests of packages run as "
        "pods. Programs that create pods, such as Spark, need deletecollection, and the portal can grant only "
        "permissions that it has.",
        NO_HEALTH,
    ),
    AccessRule(
        ("",), ("pods/log",), ("get",), "The last log lines explain why a container ended.", "Logs are not shown."
    ),
    AccessRule(
        ("",),
        ("pods/exec",),
        ("get", "create"),
        "Packages define commands that move data off a pod before it is removed, make backups, or report a pod's "
        "role. These commands and consoles run only in that service's containers. Older clusters require get, newer "
        "ones create.",
        "Consoles, probes, guided scale-in, backups and other package procedures do not work.",
    ),
    AccessRule(
        ("",),
        ("pods/portforward",),
        ("get", "create"),
        "Port forwarding opens services' web UIs in the browser, and databases on a local port, without a kubeconfig."
        " Kubernetes requires both verbs.",
        "Web UIs of services do not open, apps are not probed, and ports are not forwarded.",
    ),
    AccessRule(
        ("",),
        ("services/proxy",),
        ("get", "create"),
        "Graphs and alerts come from Prometheus in the cluster, queried through the API server. Other Services are"
        " queried by port forwarding; create is for queries too long for a URL.",
        resource_names=PROMETHEUS,
    ),
    AccessRule(
        ("metrics.k8s.io",),
        ("pods",),
        ("get", "list"),
        "Pod metrics show a service's current CPU and memory usage.",
        "Current CPU and memory usage is not shown.",
    ),
    _rule_for(
        ("Secret",),
        WRITE,
        "Helm keeps its record of each release in a Secret, and the passwords of services live in Secrets.",
        NO_INSTALL,
    ),
    _rule_for(
        ("ConfigMap", "Service", "ServiceAccount"),
        WRITE,
        "Packages create their own ConfigMaps, Services and service accounts.",
        NO_INSTALL,
    ),
    _rule_for(
        ("PersistentVolumeClaim",),
        WRITE,
        "Data is stored in PersistentVolumeClaims; they are expanded on request, and deleted only when you type the"
        " service's name.",
        "Services that keep data cannot be installed.",
    ),
    _rule_for(
        ("Ingress", "NetworkPolicy"),
        WRITE,
        "Services are exposed by ingresses and isolated by network policies.",
        "Packages with an ingress or a network policy fail.",
    ),
    _rule_for(
        ("PodDisruptionBudget",),
        WRITE,
        "Services declare how many of their pods may be unavailable at once.",
        "Packages with a disruption budget fail.",
    ),
    _rule_for(
        ("HorizontalPodAutoscaler",),
        WRITE,
        "Packages may use autoscaling.",
        "Packages with an autoscaler fail.",
    ),
    _rule_for(
        ("Role", "RoleBinding"),
        WRITE,
        "Some packages give their own account permissions in their namespace, never more than the ones listed here.",
        "Packages that give their own account permissions fail.",
    ),
    _rule_for(
        ("Lease",),
        WRITE,
        "Packages with several replicas use a Lease for leader election; the portal can grant only permissions that "
        "it has.",
        "Packages that elect a leader may fail.",
    ),
    _rule_for(
        ("Event",),
        READ,
        "The cluster's events say why something does not start.",
        "Causes of failures are shown without the cluster's events.",
    ),
    _rule_for(
        ("ResourceQuota", "LimitRange", "Endpoints"),
        READ,
        "Before an install, quotas and limits show whether the service fits.",
        "Quotas are detected only when an install exceeds them.",
    ),
    _rule_for(("EndpointSlice",), READ, "They show which pods back a Service."),
    _rule_for(("ControllerRevision",), READ, "They show the progress of a StatefulSet's update."),
    AccessRule(
        ("monitoring.coreos.com", "cert-manager.io", *groups("HTTPRoute"), "snapshot.storage.k8s.io"),
        ("servicemonitors", "podmonitors", "prometheusrules", "certificates", "issuers")
        + (*plurals("HTTPRoute"), "tcproutes", "grpcroutes", "volumesnapshots"),
        WRITE,
        "Packages may create monitoring rules, certificates and routes if the cluster serves these kinds.",
        "Packages with monitoring rules, certificates or routes fail when these parts are switched on.",
    ),
)
_CLUSTER_WIDE = (
    _rule_for(
        ("Namespace",),
        (*READ, "create"),
        "Services get their own namespaces; namespace labels show what is allowed in them.",
        ONE_NAMESPACE,
    ),
    _rule_for(
        ("Node", "PersistentVolume"),
        READ,
        "The free capacity of nodes shows whether a service fits before it is installed.",
        "Nodes are not visible, so whether a service fits is not checked before it is installed.",
    ),
    _rule_for(
        ("StorageClass", "CSIDriver", "VolumeAttachment"),
        READ,
        "You choose the storage class from a list, and volume expansion is offered only where it works.",
        "Storage classes cannot be listed: type their names, or leave the cluster's default.",
    ),
    _rule_for(
        ("IngressClass",),
        READ,
        "You choose the ingress class from a list.",
        "Ingress classes cannot be listed: type their names, or leave the cluster's default.",
    ),
    AccessRule(
        ("cert-manager.io",),
        ("clusterissuers",),
        READ,
        "You choose the issuer of a domain's certificate from a list.",
        "ClusterIssuers cannot be listed: type their names.",
    ),
    AccessRule(
        ("gateway.networking.k8s.io",),
        ("gateways",),
        READ,
        "You can expose a service through a Gateway of the cluster, at the Gateway's address.",
        "Gateways cannot be listed: type their names.",
    ),
    _rule_for(
        ("CustomResourceDefinition",),
        WRITE,
        "Some packages install their own CRDs.",
        "Packages with CRDs cannot be installed.",
    ),
    _rule_for(
        ("APIService", "PriorityClass"),
        READ,
        "They show which of the cluster's APIs are available, and which priority classes exist.",
    ),
)


def with_watch_permissions(rules: tuple[AccessRule, ...], kinds: Iterable[Kind]) -> tuple[AccessRule, ...]:
    """Return the rules plus a read rule for each watched kind that they do not cover."""
    reading = [rule for rule in rules if set(READ) <= set(rule.verbs) and not rule.resource_names]
    covered = {pair for rule in reading for pair in product(rule.api_groups, rule.resources)}
    watched = [(group_of(kind.api_version), kind.resource.plural) for kind in kinds if kind.watched]
    why = "The health of services is read from them."
    return rules + tuple(
        AccessRule((group,), (plural,), READ, why, f"The health of {plural} is unknown.")
        for group, plural in watched
        if (group, plural) not in covered
    )


NAMESPACED = with_watch_permissions(_NAMESPACED, (kind for kind in KINDS if kind.namespaced))
CLUSTER_WIDE = with_watch_permissions(_CLUSTER_WIDE, (kind for kind in KINDS if not kind.namespaced))
_COLLECTING = "Prometheus discovers its scrape targets; it has its own service account once you install monitoring."
METRICS = (
    _rule_for(("Node", "Pod"), ("list", "watch"), _COLLECTING),
    AccessRule(("",), ("nodes/metrics",), ("get",), "Prometheus reads CPU, memory and volumes from the kubelets."),
)


@dataclass(frozen=True)
class AccessRequest:
    """The account and RBAC objects to create under the name `account`; `mode` is cluster or namespace."""

    mode: str
    namespace: str
    account: str
    rules: tuple[AccessRule, ...]
    metrics: tuple[AccessRule, ...] = ()  # rules for the account that Prometheus runs under

    def own_rules(self) -> tuple[AccessRule, ...]:
        """Return the permissions our account has over itself, in its namespace."""
        why = "The account renews its own token before it expires."
        return (AccessRule(("",), ("serviceaccounts/token",), ("create",), why, resource_names=(self.account,)),)

    def objects(self) -> list[dict[str, Any]]:
        """Return the objects in creation order: owners before their dependents."""
        account = make_object("ServiceAccount", self.account, self.namespace)
        account["automountServiceAccountToken"] = False
        self_name = f"{self.account}-self"
        own = _role("Role", self_name, self.namespace, self.own_rules())
        own_binding = make_binding("RoleBinding", self_name, "Role", self.namespace, self)
        if self.mode == "namespace":
            role = _role("Role", self.account, self.namespace, self.rules)
            binding = make_binding("RoleBinding", self.account, "Role", self.namespace, self)
            return [account, own, own_binding, role, binding]
        space = make_object("Namespace", self.namespace, "")
        role = _role("ClusterRole", self.account, "", self.rules)
        binding = make_binding("ClusterRoleBinding", self.account, "ClusterRole", "", self)
        return [space, role, account, own, own_binding, binding, *self._metrics_objects()]

    def _metrics_objects(self) -> list[dict[str, Any]]:
        """Return the RBAC objects for Prometheus; the package creates the service account itself."""
        if not self.metrics:
            return []
        name = f"{self.account}-metrics"
        prometheus = AccessRequest(self.mode, METRICS_NAMESPACE, METRICS_ACCOUNT, ())
        binding = make_binding("ClusterRoleBinding", name, "ClusterRole", "", prometheus)
        return [_role("ClusterRole", name, "", self.metrics), binding]

    def owner_of(self, index: int) -> int | None:
        """Return the index of an object's owner: the namespace owns the cluster role, which owns the rest."""
        if index == 0:
            return None
        return 0 if self.mode == "namespace" or index == 1 else 1

    def manifest(self) -> str:
        """Return the objects as YAML for display."""
        return yaml.safe_dump_all(self.objects(), sort_keys=False, width=120)

    def as_dict(self) -> dict[str, Any]:
        """Return the preview as the API serializes it."""
        return {
            "mode": self.mode,
            "namespace": self.namespace,
            "service_account": self.account,
            "rules": [rule.as_dict() for rule in (*self.rules, *self.own_rules(), *self.metrics)],
            "manifest": self.manifest(),
        }


def account_name(organization_id: object, server: str = "", namespace: str = "") -> str:
    """Return a deterministic account name, so that it is known before the registration and stable across retries."""
    registration = f"{organization_id} {server} {namespace}"
    return f"anywhere-{hashlib.sha256(registration.encode()).hexdigest()[:8]}"


def plan(account: str, namespace: str = "") -> AccessRequest:
    """Return the plan of objects to create: cluster-wide, or only in `namespace` if given."""
    if namespace:
        return AccessRequest("namespace", namespace, account, NAMESPACED)
    undo = AccessRule(
        groups("ClusterRole"),
        plurals("ClusterRole"),
        ("delete",),
        "Removing the cluster from Anywhere deletes this one role, and with it everything listed here.",
        resource_names=(account,),
    )
    return AccessRequest("cluster", SYSTEM_NAMESPACE, account, (*NAMESPACED, *CLUSTER_WIDE, undo), METRICS)


@cache
def digest() -> str:
    """Return a digest of the permissions that accounts are created with today."""
    permissions = [rule.as_policy() for rule in (*NAMESPACED, *CLUSTER_WIDE, *METRICS)]
    return hashlib.sha256(json.dumps(permissions).encode()).hexdigest()[:16]


def owned_by(obj: dict[str, Any], owner: dict[str, Any]) -> dict[str, Any]:
    """Return the object with an owner reference to `owner`, which is given as the cluster stored it."""
    meta = owner["metadata"]
    reference = {"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": meta["name"], "uid": meta["uid"]}
    return {**obj, "metadata": {**obj["metadata"], "ownerReferences": [reference]}}


def grantable(rules: Sequence[AccessRule], may: HasPermission) -> list[AccessRule]:
    """Return the rules reduced to the credential's own permissions: Kubernetes lets no one grant more than that."""
    found = []
    for rule in rules:
        for group in rule.api_groups:
            for resource in rule.resources:
                verbs = rule.verbs if may("*", group, resource) else _granted_verbs(rule, group, resource, may)
                if verbs:
                    found.append(AccessRule((group,), (resource,), verbs, rule.why, rule.without, rule.resource_names))
    return found


def _granted_verbs(rule: AccessRule, group: str, resource: str, may: HasPermission) -> tuple[str, ...]:
    return tuple(verb for verb in rule.verbs if may(verb, group, resource))


def missing(rules: Sequence[AccessRule], may: HasPermission) -> list[AccessRule]:
    """Return the rules that are not granted, checking only the strongest verb on each resource."""
    found = []
    for rule in rules:
        verb = "create" if "create" in rule.verbs else "list" if "list" in rule.verbs else rule.verbs[0]
        if rule.resource_names or len(rule.api_groups) > 1:
            continue
        if not all(may(verb, group, resource) for group in rule.api_groups for resource in _resources_to_check(rule)):
            found.append(rule)
    return found


def _resources_to_check(rule: AccessRule) -> list[str]:
    return [resource for resource in rule.resources if not resource.endswith("/scale")]


def only_namespace(namespace: str) -> str:
    """Return the message for a credential that is restricted to one namespace."""
    return f"Services can be installed only in the namespace {namespace}."


def limits(mode: str, namespace: str, lacking: Sequence[AccessRule]) -> list[str]:
    """Return the messages that say what will not work, most important first."""
    sentences = []
    if mode == "namespace":
        sentences.append(only_namespace(namespace))
    sentences += [rule.without for rule in lacking if rule.without]
    spared = {ONE_NAMESPACE} if mode == "namespace" else set()
    return [sentence for sentence in dict.fromkeys(sentences) if sentence not in spared]


def is_required(rule: AccessRule) -> bool:
    """Return whether nothing can be installed without this rule."""
    return rule.without in {NO_INSTALL, NO_HEALTH}


def token_secret(namespace: str, account: str) -> dict[str, Any]:
    """Return the Secret the cluster fills with a token that does not expire, for clusters without TokenRequest."""
    secret = make_object("Secret", f"{account}-token", namespace)
    secret["metadata"]["annotations"] = {"kubernetes.io/service-account.name": account}
    secret["type"] = "kubernetes.io/service-account-token"
    return secret


def make_object(kind: str, name: str, namespace: str) -> dict[str, Any]:
    """Return an object with our labels; `namespace` is "" for a cluster-scoped object."""
    metadata: dict[str, Any] = {"name": name}
    if namespace:
        metadata["namespace"] = namespace
    return {"apiVersion": named(kind).api_version, "kind": kind, "metadata": {**metadata, "labels": dict(LABELS)}}


def _role(kind: str, name: str, namespace: str, rules: Sequence[AccessRule]) -> dict[str, Any]:
    role = make_object(kind, name, namespace)
    return {**role, "rules": [rule.as_policy() for rule in rules]}


def make_binding(kind: str, name: str, role_kind: str, namespace: str, to: AccessRequest) -> dict[str, Any]:
    """Return a binding that grants the role of the same name to an account."""
    binding = make_object(kind, name, namespace)
    return {
        **binding,
        "roleRef": {"apiGroup": groups(role_kind)[0], "kind": role_kind, "name": name},
        "subjects": [{"kind": "ServiceAccount", "name": to.account, "namespace": to.namespace}],
    }
