"""A release's namespace as preflight sees it, and the substitute for one that does not exist yet."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.access import SYSTEM_NAMESPACE
from anywhere.clusters.rules.inventory import SECURITY_LABEL
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.lib.log_context import ContextPool
from services.core.operations.checks.dry_run import DryRunNamespace

OWN_LABELS = {"app.kubernetes.io/managed-by": "anywhere"}


@dataclass(frozen=True)
class NamespaceState:
    """The current state of a namespace. `place` is where dry runs are sent.

    `refusal` says why a missing namespace cannot be created. `pod_security` is the level that a new namespace will
    enforce if it differs from the substitute's level: the Pod Security results of dry runs then do not apply.
    """

    place: DryRunNamespace
    exists: bool = True
    is_terminating: bool = False
    refusal: str = ""
    pod_security: str | None = None
    quotas: Sequence[Object] = ()
    may_see_pods: bool = True


def new_namespace(name: str) -> Object:
    """Return the namespace the portal makes for a release."""
    return {**kinds.type_meta("Namespace"), "metadata": {"name": name, "labels": dict(OWN_LABELS)}}


def is_made_by_portal(namespace: Object) -> bool:
    """Return whether a namespace has the labels of `new_namespace`."""
    return OWN_LABELS.items() <= (namespace["metadata"].get("labels") or {}).items()


def find(cluster: Cluster, kubernetes: KubernetesGateway, name: str) -> Object | None:
    """Return the namespace, None if it is missing; {} for our account's own namespace, which it may not read."""
    if cluster.access_mode == "namespace":
        return {} if name == cluster.namespace else None
    return _find(kubernetes, name)


def inspect(cluster: Cluster, kubernetes: KubernetesGateway, name: str, there: Object | None) -> NamespaceState:
    """Return the state of a namespace that was just looked up, using a few concurrent calls."""
    with ContextPool(2, "namespace") as pool:
        quotas = pool.submit(_quotas, kubernetes, name)
        pods = pool.submit(kubernetes.can_i, "list", "", "pods", name)
        if there is not None:
            is_terminating = bool((there.get("metadata") or {}).get("deletionTimestamp"))
            found = NamespaceState(DryRunNamespace(name), is_terminating=is_terminating)
        elif cluster.access_mode == "namespace":
            found = NamespaceState(DryRunNamespace(name), exists=False, refusal="Only one namespace may be used.")
        else:
            found = _inspect_missing(kubernetes, name)
        return replace(found, quotas=quotas.result(), may_see_pods=pods.result())


def _quotas(kubernetes: KubernetesGateway, name: str) -> list[Object]:
    try:
        return kubernetes.list(kinds.collection("ResourceQuota"), name)
    except Forbidden, NotFound:
        return []


def _inspect_missing(kubernetes: KubernetesGateway, name: str) -> NamespaceState:
    """Return the expected state of a new namespace, and its substitute for dry runs.

    The substitute is the portal's own namespace: it was created in the same way, so the cluster's defaults apply to
    both. Its quotas and limits are ignored, since a new namespace has none.
    """
    instead = _find(kubernetes, SYSTEM_NAMESPACE) or _find(kubernetes, "default")
    place = DryRunNamespace(name, str((instead or {}).get("metadata", {}).get("name") or "default"))
    try:
        made = kubernetes.create(new_namespace(name), dry_run=True)
    except GatewayError as error:
        if error.code == "cluster.already_exists":  # it exists, but we may not read it
            return NamespaceState(DryRunNamespace(name))
        if error.retryable:
            raise
        return NamespaceState(place, exists=False, refusal=error.detail)
    level = _pod_security_level(made)
    return NamespaceState(place, exists=False, pod_security=None if level == _pod_security_level(instead) else level)


def _pod_security_level(namespace: Object | None) -> str:
    return str((((namespace or {}).get("metadata") or {}).get("labels") or {}).get(SECURITY_LABEL) or "")


def _find(kubernetes: KubernetesGateway, name: str) -> Object | None:
    try:
        return kubernetes.find(Ref.named("Namespace", name))
    except Forbidden:
        return None
