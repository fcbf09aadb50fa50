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
from services.operations.dry_run import DryRunNamespace


@dataclass(frozen=True)
class NamespaceState:
    """What is known of it now. `place` is where dry runs are sent.

    `refusal` says why a missing one cannot be made. `pod_security` is the level a new one will enforce when that is
    not the level of the namespace that stands in for it: then what dry runs say of Pod Security does not hold for it.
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
    labels = {"app.kubernetes.io/managed-by": "anywhere"}
    return {**kinds.type_meta("Namespace"), "metadata": {"name": name, "labels": labels}}


def find(cluster: Cluster, kubernetes: KubernetesGateway, name: str) -> Object | None:
    """Return the namespace, None when it is not there; one that our account lives in and may not read is empty."""
    if cluster.access_mode == "namespace":
        return {} if name == cluster.namespace else None
    return _find(kubernetes, name)


def inspect(cluster: Cluster, kubernetes: KubernetesGateway, name: str, there: Object | None) -> NamespaceState:
    """Return what is known of a namespace that was just looked for, with few calls at once."""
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
    except (Forbidden, NotFound):
        return []


def _inspect_missing(kubernetes: KubernetesGateway, name: str) -> NamespaceState:
    """Return what a new namespace will be like, and which one stands in for it in dry runs.

    That is the portal's own: it was made in the same way, so the cluster's defaults hold for both. Its quotas and
    limits do not count, since a new namespace has none.
    """
    instead = _find(kubernetes, SYSTEM_NAMESPACE) or _find(kubernetes, "default")
    place = DryRunNamespace(name, str((instead or {}).get("metadata", {}).get("name") or "default"))
    try:
        made = kubernetes.create(new_namespace(name), dry_run=True)
    except GatewayError as error:
        if error.code == "cluster.already_exists":  # it may only not be read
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
