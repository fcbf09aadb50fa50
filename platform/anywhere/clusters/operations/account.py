"""The portal's service account in a cluster: permission checks, creation, tokens and deletion."""

from __future__ import annotations

import base64
import binascii
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from anywhere.clusters.operations import failures
from anywhere.clusters.rules import access as rules
from anywhere.clusters.rules import ownership, tokens
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError, Invalid, NotFound
from anywhere.kubernetes.gateway import AccountToken, KubernetesGateway, Ref

TOKEN_TRIES = 20
ALREADY_EXISTS = "cluster.already_exists"


def cluster_uid(kubernetes: KubernetesGateway) -> str:
    """Return the UID of kube-system, which identifies a cluster; "" when it may not be read."""
    try:
        return str(kubernetes.get(Ref.named("Namespace", "kube-system"))["metadata"].get("uid") or "")
    except Forbidden, NotFound:
        return ""


def can_create_cluster_wide(kubernetes: KubernetesGateway) -> bool:
    """Return whether the credential may create a cluster-wide account."""
    may_create = _can_create(kubernetes, ("Namespace", "ClusterRole", "ClusterRoleBinding"))
    return may_create and can_create_in_namespace(kubernetes, rules.SYSTEM_NAMESPACE)


def can_create_in_namespace(kubernetes: KubernetesGateway, namespace: str) -> bool:
    """Return whether the credential may create an account for one namespace."""
    return _can_create(kubernetes, ("ServiceAccount", "Role", "RoleBinding"), namespace)


def _can_create(kubernetes: KubernetesGateway, names: tuple[str, ...], namespace: str | None = None) -> bool:
    resources = [kinds.named(name).resource for name in names]
    return all(kubernetes.can_i("create", kinds.group_of(one.api_version), one.plural, namespace) for one in resources)


def create(kubernetes: KubernetesGateway, plan: rules.AccessRequest) -> rules.AccessRequest:
    """Create the plan's objects, all owned by the first, and return the plan as applied.

    When the cluster refuses a rule because the given credential lacks that permission itself, the rules are reduced to
    the credential's own permissions.
    """
    try:
        _apply(kubernetes, plan)
    except Forbidden:
        namespace = plan.namespace if plan.mode == "namespace" else None
        cut = rules.grantable(plan.rules, lambda v, g, r: kubernetes.can_i(v, g, r, namespace))
        if not cut:
            raise
        metrics = plan.metrics if kubernetes.can_i("get", "", "nodes/metrics") else ()
        plan = replace(plan, rules=tuple(cut), metrics=metrics)
        _apply(kubernetes, plan)
    return plan


def _apply(kubernetes: KubernetesGateway, plan: rules.AccessRequest) -> None:
    stored: list[dict[str, Any]] = []
    for index, obj in enumerate(plan.objects()):
        owner = plan.owner_of(index)
        stored.append(kubernetes.apply(obj if owner is None else rules.owned_by(obj, stored[owner]), force=True))


def token(kubernetes: KubernetesGateway, plan: rules.AccessRequest, sleep: Callable[[float], None]) -> AccountToken:
    """Return a token of our account: by TokenRequest, or from a Secret where the cluster refuses that."""
    try:
        return kubernetes.token_request(plan.namespace, plan.account, tokens.LIFE_SECONDS)
    except Forbidden, NotFound, Invalid:
        return _token_from_secret(kubernetes, plan, sleep)


def _token_from_secret(
    kubernetes: KubernetesGateway, plan: rules.AccessRequest, sleep: Callable[[float], None]
) -> AccountToken:
    secret = rules.token_secret(plan.namespace, plan.account)
    try:
        kubernetes.create(secret)
    except GatewayError as error:
        if error.code != ALREADY_EXISTS:
            raise
    for _ in range(TOKEN_TRIES):
        filled = _token_in(kubernetes.get(Ref.of(secret)))
        if filled:
            return AccountToken(filled, "")
        sleep(0.5)
    raise failures.no_account_token()


def _token_in(secret: dict[str, Any]) -> str:
    try:
        return base64.b64decode((secret.get("data") or {}).get("token") or "").decode("ascii")
    except binascii.Error, ValueError:
        return ""


def issue_own_token(kubernetes: KubernetesGateway, owner: tuple[str, str]) -> AccountToken | None:
    """Return a longer-lived token for the given service account, or None when it may not request one."""
    try:
        return kubernetes.token_request(owner[0], owner[1], tokens.LIFE_SECONDS)
    except Forbidden, NotFound, Invalid:
        return None


def missing_rules(
    kubernetes: KubernetesGateway, wanted: Sequence[rules.AccessRule], namespace: str | None
) -> list[rules.AccessRule]:
    """Return the rules this credential does not have; namespaced ones are checked in the given namespace."""
    inside = [rule for rule in wanted if rule in rules.NAMESPACED]
    outside = [rule for rule in wanted if rule not in rules.NAMESPACED]
    return rules.missing(inside, lambda v, g, r: kubernetes.can_i(v, g, r, namespace)) + rules.missing(
        outside, kubernetes.can_i
    )


def claim(kubernetes: KubernetesGateway, plan: rules.AccessRequest, registration: object) -> str:
    """Annotate the service account with its registration; return the uid that `delete` needs, "" if unknown."""
    ref = Ref.named("ServiceAccount", plan.account, plan.namespace)
    try:
        stored = kubernetes.patch(ref, {"metadata": {"annotations": {rules.REGISTRATION: str(registration)}}})
    except Forbidden, NotFound:  # its permissions were reduced; its labels identify it instead
        return ""
    return ownership.owner_uid(stored, cluster_wide=plan.mode == "cluster")


def delete(kubernetes: KubernetesGateway, account: str, namespace: str, uid: str) -> bool:
    """Delete our account and its dependents; return whether it existed. `namespace` is "" if it is cluster-wide.

    Raises Conflict, and deletes nothing, when the object of that name has another uid.
    """
    if namespace:
        return kubernetes.delete(Ref.named("ServiceAccount", account, namespace), uid=uid)
    return kubernetes.delete(Ref.named("ClusterRole", account), uid=uid)


def deletion_command(account: str, namespace: str) -> str:
    """Return the kubectl command equivalent to `delete`."""
    if namespace:
        return f"kubectl -n {namespace} delete serviceaccount {account}"
    return f"kubectl delete clusterrole {account}"
