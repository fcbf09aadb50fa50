"""The registry of Kubernetes kinds: one row says everything that the portal knows of a kind. Pure.

To add a kind: a row here, its rule in `health`, and the rule's cases.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from anywhere.kubernetes import health_inputs
from anywhere.kubernetes.health import (
    PROGRESSING,
    Health,
    extensions,
    jobs,
    network,
    pods,
    policies,
    storage,
    workloads,
)
from anywhere.kubernetes.health_inputs import Trim, keep
from anywhere.kubernetes.objects import Raw, kind_of, mapping_at, text_at, value_at

HealthRule = Callable[[Raw, datetime | None], Health]


@dataclass(frozen=True)
class Resource:
    """The API resource of a kind, as used in URL paths."""

    api_version: str
    plural: str
    namespaced: bool

    @property
    def root(self) -> str:
        """Return "/api/v1" or "/apis/apps/v1"."""
        return f"/api/{self.api_version}" if "/" not in self.api_version else f"/apis/{self.api_version}"

    @property
    def qualified(self) -> str:
        """Return the plural with its group, as in quotas and error messages: "pods" or "deployments.apps"."""
        group = group_of(self.api_version)
        return f"{self.plural}.{group}" if group else self.plural

    def path(self, namespace: str | None = None, name: str = "", subresource: str = "") -> str:
        """Return the URL path of the collection, optionally in one namespace, of one object, or of its subresource."""
        parts = [self.root]
        if self.namespaced and namespace:
            parts += ["namespaces", namespace]
        parts += [self.plural, *([name] if name else []), *([subresource] if subresource else [])]
        return "/".join(parts)


@dataclass(frozen=True)
class Pods:
    """How a workload describes its pods. `template` is the path to the object whose `spec` is the pod spec.

    `count` is the spec field with the number of pods, `default` the number when that field is unset. Pods that are not
    `lasting` run to completion. `rolled_out`: when the template changes, the controller replaces the pods.
    `name_suffix` is a regular expression for what follows the workload's name in its pods' names.
    """

    template: tuple[str, ...] = ("spec", "template")
    count: str = ""
    default: int = 1
    lasting: bool = True
    rolled_out: bool = False
    name_suffix: str = ""


@dataclass(frozen=True)
class Kind:
    """The portal's description of a kind.

    `plural`: set when it is not the lowercase kind plus "s". `older_versions`: other API versions that are supported.
    `owner`: the kind whose controller creates these objects, if it is always the same.
    `health`: its rule; without one, an object is healthy when it exists. `trim`: reduces an object for the cache.
    `watched`: watched on every cluster, so accounts may read it; other kinds with a health rule are watched only where
    a release has such an object, with the permissions that its install requested.
    `awaited`: an operation waits until such an object works; for others it is enough that Helm applied them.
    `auxiliary`: it only supports other objects, so a service is healthy while it is starting.
    `pods`: how it describes its pods; None when it runs none.
    """

    name: str
    api_version: str
    plural: str = ""
    namespaced: bool = True
    older_versions: tuple[str, ...] = ()
    owner: str = ""
    health: HealthRule | None = None
    trim: Trim = health_inputs.by_conventions
    watched: bool = False
    awaited: bool = False
    auxiliary: bool = False
    pods: Pods | None = None

    @property
    def resource(self) -> Resource:
        """Return the kind's API resource, in its newest version."""
        return Resource(self.api_version, self.plural or f"{self.name.lower()}s", self.namespaced)


_RANDOM = "-[a-z0-9]{5}"  # what the API server appends to a generated name
_COUNTS = "observedGeneration replicas updatedReplicas readyReplicas availableReplicas"
_REPLICA_SET = keep(spec="replicas", status=f"{_COUNTS} conditions", conditions=("ReplicaFailure",))

KINDS = (
    # Workloads. When several have the same name, a package's reference means the first kind listed here.
    Kind(
        "StatefulSet", "apps/v1", health=workloads.stateful_set,
        trim=keep(
            spec="replicas updateStrategy volumeClaimTemplates.metadata.name",
            status=f"{_COUNTS} currentReplicas currentRevision updateRevision",
        ),
        watched=True, awaited=True, pods=Pods(count="replicas", rolled_out=True, name_suffix="-[0-9]+"),
    ),
    Kind(
        "Deployment", "apps/v1", health=workloads.deployment,
        trim=keep(
            spec="replicas paused", status=f"{_COUNTS} conditions",
            conditions=("Progressing", "ReplicaFailure", "Available"),
        ),
        watched=True, awaited=True, pods=Pods(count="replicas", rolled_out=True, name_suffix=f"-[a-z0-9]+{_RANDOM}"),
    ),
    Kind(
        "DaemonSet", "apps/v1", health=workloads.daemon_set,
        trim=keep(
            spec="updateStrategy",
            status="observedGeneration numberReady desiredNumberScheduled updatedNumberScheduled numberAvailable",
        ),
        watched=True, awaited=True,
        pods=Pods(rolled_out=True, name_suffix=_RANDOM),  # one pod stands for those of all nodes
    ),
    Kind(
        "ReplicaSet", "apps/v1", owner="Deployment", health=workloads.replica_set, trim=_REPLICA_SET,
        awaited=True, pods=Pods(count="replicas", name_suffix=_RANDOM),
    ),
    Kind(
        "ReplicationController", "v1", health=workloads.replica_set, trim=_REPLICA_SET,
        awaited=True, pods=Pods(count="replicas"),
    ),
    Kind(
        "Job", "batch/v1", owner="CronJob", health=jobs.job,
        trim=keep(spec="suspend completions", status="failed succeeded active ready startTime conditions"),
        watched=True, awaited=True, pods=Pods(count="parallelism", lasting=False, name_suffix="-([0-9]+-)?[a-z0-9]{5}"),
    ),
    Kind(
        "CronJob", "batch/v1", health=jobs.cron_job,
        trim=keep(spec="suspend schedule", status="lastScheduleTime lastSuccessfulTime active.name"),
        pods=Pods(
            ("spec", "jobTemplate", "spec", "template"), default=0, lasting=False, name_suffix=f"-[0-9]+{_RANDOM}",
        ),
    ),
    Kind("Pod", "v1", health=pods.pod, trim=health_inputs.pod, watched=True, awaited=True, pods=Pods(template=())),
    Kind("ControllerRevision", "apps/v1"),
    Kind("PodTemplate", "v1"),
    # What keeps workloads available.
    Kind(
        "HorizontalPodAutoscaler", "autoscaling/v2", older_versions=("autoscaling/v1",), health=policies.autoscaler,
        auxiliary=True,
    ),
    Kind("PodDisruptionBudget", "policy/v1", health=policies.disruption_budget, auxiliary=True),
    Kind("PriorityClass", "scheduling.k8s.io/v1", "priorityclasses", namespaced=False),
    # Data.
    Kind(
        "PersistentVolumeClaim", "v1", owner="StatefulSet", health=storage.claim, trim=health_inputs.claim,
        watched=True, awaited=True,
    ),
    Kind("PersistentVolume", "v1", namespaced=False),
    Kind("StorageClass", "storage.k8s.io/v1", "storageclasses", namespaced=False),
    Kind("CSIDriver", "storage.k8s.io/v1", namespaced=False),
    Kind("CSINode", "storage.k8s.io/v1", namespaced=False),
    Kind("CSIStorageCapacity", "storage.k8s.io/v1", "csistoragecapacities"),
    Kind("VolumeAttachment", "storage.k8s.io/v1", namespaced=False),
    # Addresses.
    Kind("Service", "v1", health=network.service, trim=health_inputs.service, watched=True),
    Kind(
        "Ingress", "networking.k8s.io/v1", "ingresses", health=network.ingress,
        trim=keep(spec="rules.host tls.hosts", status="loadBalancer.ingress.ip loadBalancer.ingress.hostname"),
        watched=True,
    ),
    Kind(
        "HTTPRoute", "gateway.networking.k8s.io/v1", health=network.http_route,
        trim=keep(
            spec="parentRefs hostnames rules.matches.path", status="parents.parentRef parents.conditions",
            conditions=("Accepted", "ResolvedRefs"),
        ),
    ),
    Kind("IngressClass", "networking.k8s.io/v1", "ingressclasses", namespaced=False),
    Kind("NetworkPolicy", "networking.k8s.io/v1", "networkpolicies"),
    Kind("Endpoints", "v1", "endpoints", owner="Service"),
    Kind("EndpointSlice", "discovery.k8s.io/v1", owner="Service"),
    # Configuration and limits.
    Kind("ConfigMap", "v1"),
    Kind("Secret", "v1"),
    Kind("ResourceQuota", "v1"),
    Kind("LimitRange", "v1"),
    Kind("Lease", "coordination.k8s.io/v1"),
    # Permissions.
    Kind("ServiceAccount", "v1"),
    Kind("Role", "rbac.authorization.k8s.io/v1"),
    Kind("RoleBinding", "rbac.authorization.k8s.io/v1"),
    Kind("ClusterRole", "rbac.authorization.k8s.io/v1", namespaced=False),
    Kind("ClusterRoleBinding", "rbac.authorization.k8s.io/v1", namespaced=False),
    # The cluster and its API.
    Kind("Event", "v1", trim=health_inputs.event, watched=True),
    Kind("Event", "events.k8s.io/v1"),
    Kind("Namespace", "v1", namespaced=False),
    Kind("Node", "v1", namespaced=False),
    Kind(
        "CustomResourceDefinition", "apiextensions.k8s.io/v1", namespaced=False, health=extensions.definition,
        awaited=True,
    ),
    Kind(
        "APIService", "apiregistration.k8s.io/v1", namespaced=False, health=extensions.api_service, awaited=True,
    ),
    Kind("MutatingWebhookConfiguration", "admissionregistration.k8s.io/v1", namespaced=False),
    Kind("ValidatingWebhookConfiguration", "admissionregistration.k8s.io/v1", namespaced=False),
    Kind(
        "ValidatingAdmissionPolicy", "admissionregistration.k8s.io/v1", "validatingadmissionpolicies",
        namespaced=False,
    ),
)  # fmt: skip


def group_of(api_version: str) -> str:
    """Return "apps" for "apps/v1", and "" for "v1"."""
    return api_version.rpartition("/")[0]


_BY_GROUP = {(group_of(row.api_version), row.name): row for row in KINDS}
_BY_NAME = {row.name: row for row in reversed(KINDS)}
_PODS = {row.name: row.pods for row in KINDS if row.pods}

RESOURCES = {
    (version, row.name): replace(row.resource, api_version=version)
    for row in KINDS
    for version in (row.api_version, *row.older_versions)
}
POD_KINDS = tuple(_PODS)  # kinds that are pods or create pods
WORKLOADS = tuple(
    name for name, wanted in _PODS.items() if wanted.lasting and wanted.template
)  # which keep pods running
SCALABLE = tuple(name for name, wanted in _PODS.items() if wanted.count == "replicas")
LONG_RUNNING = tuple(name for name, wanted in _PODS.items() if wanted.lasting)  # workloads and pods
ROLLED_OUT = tuple(name for name, wanted in _PODS.items() if wanted.rolled_out)
REPLICATED = tuple(name for name in ROLLED_OUT if name in SCALABLE)  # kinds that charts use to run their servers


def find(api_version: str, name: str) -> Kind | None:
    """Return the row of a kind by any version of its group; None for kinds that are not in the registry."""
    return _BY_GROUP.get((group_of(api_version), name))


def named(name: str) -> Kind:
    """Return the first row of a kind of this name."""
    return _BY_NAME[name]


def groups(*names: str) -> tuple[str, ...]:
    """Return the API groups that serve these kinds, each once, as roles name them."""
    return tuple(dict.fromkeys(group_of(row.api_version) for name in names for row in KINDS if row.name == name))


def plurals(*names: str) -> tuple[str, ...]:
    """Return the plurals of kinds, as roles name them."""
    return tuple(named(name).resource.plural for name in names)


def collection(name: str) -> str:
    """Return the resource of a kind as a gateway lists it: "v1/pods" or "apps/v1/deployments"."""
    resource = named(name).resource
    return f"{resource.api_version}/{resource.plural}"


def path(kind: str, namespace: str | None = None, name: str = "", subresource: str = "") -> str:
    """Return the URL path of a kind's collection, optionally in one namespace, of one object, or of its subresource."""
    return named(kind).resource.path(namespace, name, subresource)


def type_meta(kind: str) -> dict[str, Any]:
    """Return the `apiVersion` and `kind` of a manifest."""
    return {"apiVersion": named(kind).api_version, "kind": kind}


def resource_of(text: str) -> Resource:
    """Return the resource written "v1/pods" or "apps/v1/deployments"; unknown ones count as namespaced."""
    api_version, plural = text.rsplit("/", 1)
    for (version, _), resource in RESOURCES.items():
        if version == api_version and resource.plural == plural:
            return resource
    return Resource(api_version, plural, True)


def resource_for(api_version: str, name: str) -> Resource:
    """Return the resource of a kind; an unknown one gets a plural with an s and counts as namespaced."""
    return RESOURCES.get((api_version, name)) or Resource(api_version, f"{name.lower()}s", True)


def assess(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of one object by its own content; one being removed is progressing, whatever its status."""
    if value_at(obj, "metadata", "deletionTimestamp"):
        return Health(PROGRESSING, "object.deleting", "It is being removed.")
    row = find(text_at(obj, "apiVersion"), kind_of(obj))
    return (row.health if row and row.health else extensions.generic)(obj, now)


def trim(obj: Raw) -> dict[str, Any]:
    """Trim an object to the fields that are cached in memory."""
    row = find(text_at(obj, "apiVersion"), kind_of(obj))
    return (row.trim if row else health_inputs.by_conventions)(obj)


def pod_template(obj: Raw) -> Raw | None:
    """Return the object whose `spec` is that of a workload's pods, or None for objects that make none."""
    wanted = _PODS.get(kind_of(obj))
    return mapping_at(obj, *wanted.template) if wanted else None


def pod_spec(obj: Raw) -> Raw | None:
    """Return the spec of a workload's pods, or None for objects that make none."""
    template = pod_template(obj)
    return None if template is None else mapping_at(template, "spec")


def conventional_pod_spec(obj: Raw) -> Raw:
    """Return the pod spec where most workloads have it, whatever the kind: custom ones, such as a Rollout, do too."""
    return mapping_at(obj, *Pods().template, "spec")


def pod_name_suffix(workload: str) -> str:
    """Return a regular expression for what a workload of this kind appends to its name for a pod, "" when unknown."""
    return _PODS[workload].name_suffix if workload in _PODS else ""


def pod_count(obj: Raw) -> int:
    """Return how many pods an object asks for; a DaemonSet counts as one, a CronJob as none."""
    wanted = _PODS.get(kind_of(obj))
    if wanted is None:
        return 0
    count = value_at(obj, "spec", wanted.count) if wanted.count else None
    return wanted.default if count is None else int(count)


def pod_owner(workload: str) -> Kind:
    """Return the kind that owns the pods of a workload of this kind: of a Deployment, the ReplicaSet it makes."""
    made = (row for row in KINDS if row.pods and row.owner == workload)
    return next(made, None) or named(workload)
