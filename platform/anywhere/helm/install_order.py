"""The order in which Helm installs the objects of a release."""

from __future__ import annotations

from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.objects import is_hook

# Kinds in the order of `InstallOrder` of Helm 4; all others come last.
INSTALL_ORDER = (
    "PriorityClass", "Namespace", "NetworkPolicy", "ResourceQuota", "LimitRange", "PodDisruptionBudget",
    "ServiceAccount", "Secret", "ConfigMap", "StorageClass", "PersistentVolume", "PersistentVolumeClaim",
    "CustomResourceDefinition", "ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding", "Service", "DaemonSet",
    "Pod", "ReplicationController", "ReplicaSet", "Deployment", "HorizontalPodAutoscaler", "StatefulSet", "Job",
    "CronJob", "IngressClass", "Ingress", "APIService",
)  # fmt: skip


def install_order(obj: Object) -> tuple[bool, int]:
    """Return the key that sorts objects as Helm installs them, hooks last."""
    kind = str(obj.get("kind"))
    return is_hook(obj), INSTALL_ORDER.index(kind) if kind in INSTALL_ORDER else len(INSTALL_ORDER)
