"""The operations of a share. Only they use the host's credential, and only with objects that the portal defines."""

from __future__ import annotations

from typing import Any, NoReturn

from django.utils import timezone

from anywhere.accounts.access import found
from anywhere.clusters.connection import PORTAL, access_of
from anywhere.clusters.models import Cluster, ClusterShare, ClusterState, Credential
from anywhere.clusters.operations import account, inventory
from anywhere.clusters.operations.establish import cluster_of
from anywhere.clusters.operations.refresh import mark_reachable
from anywhere.clusters.operations.remove import mark_removed
from anywhere.clusters.rules import access, tokens
from anywhere.clusters.selectors import portal_account
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.lib.times import parse_time
from anywhere.operations.errors import CheckAgain
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.cluster_shares.operations import failures
from services.cluster_shares.rules import namespace as rules
from services.cluster_shares.rules import preparation

WAIT_SECONDS, CHECK_SECONDS = 3600, 5
ENDED = "The share of its cluster was ended, which deleted it with its data."


@handler(
    "prepare_share",
    steps=(("namespace", "Create the namespace"), ("limits", "Set the quota and the network policy")),
    deadline_seconds=WAIT_SECONDS + 120,
)
def prepare_share(run: Run) -> None:
    """Make the namespace match the terms; the first time, wait until an administrator has prepared the cluster."""
    share = found(ClusterShare.objects.filter(pk=str(run.operation.subject_id)))
    with run.connect(access_of(share.host)) as gateways:
        kubernetes = gateways.kubernetes
        with run.step("namespace"):
            _apply_namespace(run, kubernetes, share)
        with run.step("limits"):
            apply_limits(kubernetes, share)
    with run.fenced(share):
        ClusterShare.objects.filter(pk=share.pk).update(is_ready=True)


def _apply_namespace(run: Run, kubernetes: KubernetesGateway, share: ClusterShare) -> None:
    if (version := kubernetes.version()).number < (1, 30):
        raise failures.too_old(version.git_version)
    wanted = rules.namespace(share.namespace, str(share.pk), str(share.guest_id), share.pod_security, share.domain)
    exists = kubernetes.find(Ref.of(wanted)) is not None
    if exists and not own_namespace(kubernetes, share):
        raise failures.foreign_namespace(share.namespace)
    if not all(kubernetes.can_i(verbs[-1], "", resource) for resource, verbs in preparation.PERMISSIONS.items()):
        _wait_for_administrator(run, share.host)
    if exists:
        kubernetes.apply(wanted, force=True)
    else:
        kubernetes.create(wanted)
    try:
        kubernetes.create(preparation.probe(share.namespace), dry_run=True)
    except GatewayError as error:
        if preparation.REFUSAL not in error.detail:
            raise
    else:
        _wait_for_administrator(run, share.host)
    run.detail("namespace", "The admission policies are in effect.")


def _wait_for_administrator(run: Run, host: Cluster) -> NoReturn:
    if run.seconds_spent() > WAIT_SECONDS:
        raise failures.not_prepared()
    message = (
        f"Waiting for an administrator of {host.name} to apply this manifest with kubectl, once. It lets the portal "
        "set quotas, and adds the admission policies that confine guests. The offer then continues automatically."
    )
    run.detail("namespace", message, preparation.manifest(*portal_account(host)))
    raise CheckAgain(CHECK_SECONDS)


def apply_limits(kubernetes: KubernetesGateway, share: ClusterShare) -> None:
    """Apply the quota, and the network policy with the present addresses of the API server."""
    selector = "kubernetes.io/service-name=kubernetes"
    api_server = kubernetes.list(kinds.collection("EndpointSlice"), "default", label_selector=selector)
    policy = rules.network_policy(share.namespace, str(share.guest_id), share.networks, api_server)
    for obj in (policy, *rules.limits(share.namespace, share.quota)):
        kubernetes.apply(obj, force=True)


def own_namespace(kubernetes: KubernetesGateway, share: ClusterShare) -> dict[str, Any] | None:
    """Return the namespace if it was created for this share."""
    obj = kubernetes.find(Ref.named("Namespace", share.namespace))
    return obj if obj and (obj["metadata"].get("labels") or {}).get(rules.SHARE) == str(share.pk) else None


@handler(
    "accept_share",
    steps=(("account", "Create an account for the namespace"), ("inventory", "Read the quota")),
    deadline_seconds=120,
)
def accept_share(run: Run) -> None:
    """Issue the guest's registration a token that is valid only in its namespace."""
    cluster = cluster_of(run)
    shares = ClusterShare.objects.filter(registration=cluster, is_ending=False)
    share = found(shares)
    with run.step("account"), run.connect(access_of(share.host)) as gateways:
        if not own_namespace(gateways.kubernetes, share):
            raise failures.foreign_namespace(share.namespace)
        credential = _new_credential(run, gateways.kubernetes, cluster)
        with run.fenced(share, cluster):
            found(shares)
            cluster.credentials.all().delete()
            credential.save(force_insert=True)
            limits = [access.only_namespace(share.namespace)]
            Cluster.objects.filter(pk=cluster.pk).update(
                state=ClusterState.REGISTERED, limits=limits, inventory_due_at=timezone.now()
            )
    with run.step("inventory"), run.connect(access_of(cluster)) as gateways:
        document = inventory.read(gateways.kubernetes, cluster.namespace)
        with run.fenced(cluster):
            inventory.save(cluster, document)
            mark_reachable(cluster)


def _new_credential(run: Run, kubernetes: KubernetesGateway, cluster: Cluster) -> Credential:
    plan = account.create(kubernetes, rules.account(cluster.namespace, cluster.pk))
    token = kubernetes.token_request(plan.namespace, plan.account, tokens.LIFE_SECONDS)
    run.secrets.add(token.token)
    now, expires_at = timezone.now(), parse_time(token.expires_at)
    credential = Credential(
        cluster=cluster, purpose=PORTAL, kind="service-account", namespace=plan.namespace, service_account=plan.account,
        account_uid=account.claim(kubernetes, plan, cluster.pk), rights=access.digest(), expires_at=expires_at,
        renewed_at=now, renew_at=tokens.renewal_time(now, expires_at),
    )  # fmt: skip
    credential.secret = {"token": token.token}
    return credential


@handler("end_share", steps=(("namespace", "Delete the namespace"),), deadline_seconds=120)
def end_share(run: Run) -> None:
    """Delete the namespace, and with it every account of the guest; then remove the guest's registration."""
    share = ClusterShare.objects.filter(pk=str(run.operation.subject_id)).first()
    if share is None:  # an earlier attempt has finished
        return
    with run.step("namespace"), run.connect(access_of(share.host)) as gateways:
        obj = own_namespace(gateways.kubernetes, share)
        if obj and not obj["metadata"].get("deletionTimestamp"):
            gateways.kubernetes.delete(Ref.of(obj), uid=obj["metadata"]["uid"])
    with run.fenced(share):
        for cluster in share.host.guests.filter(namespace=share.namespace):
            mark_removed(cluster, ENDED)
            cluster.volumes.all().delete()
        share.delete()
