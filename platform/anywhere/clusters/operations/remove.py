"""The operation that removes a cluster: it deletes our account there and uninstalls nothing."""

from __future__ import annotations

from anywhere.clusters import applied_grants, practice, selectors
from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.clusters.operations import account, agent
from anywhere.clusters.operations.establish import cluster_of, settle, unused
from anywhere.clusters.rules import ownership
from anywhere.kubernetes.errors import Conflict, GatewayError, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.lib.errors import AppError
from anywhere.operations.errors import Cancelled
from anywhere.operations.models import Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run

REMOVED = "Its cluster was removed from Anywhere. Its objects there were not changed."


@handler(
    "remove", steps=(("account", "Delete the portal's account"), ("forget", "Remove the cluster")), deadline_seconds=120
)
def remove(run: Run) -> None:
    """Delete our account if the cluster answers, then mark the cluster as removed and delete its credentials."""
    cluster = cluster_of(run)
    try:
        _remove(run, cluster)
    except Cancelled, AppError:
        with run.fenced(cluster):
            settle(cluster)
        raise


def _remove(run: Run, cluster: Cluster) -> None:
    with run.step("account"):
        left = _delete_account(run, cluster)
        if left:
            run.detail("account", left)
    with run.step("forget"):
        if cluster.practice_id:
            practice.delete(cluster.practice_id)
        with run.fenced(cluster):
            mark_removed(cluster)
    run.result = {"left": [left] if left else []}


def _delete_account(run: Run, cluster: Cluster) -> str:
    """Delete our account; return a message on what remains and how to delete it, or "" when nothing remains."""
    credential = Credential.objects.filter(cluster=cluster, purpose="portal").first()
    if credential is None:
        return _left_by_registrations(cluster)
    if credential.kind != "service-account" or cluster.is_practice:
        return ""
    name = credential.service_account
    if other := selectors.account_sharer(cluster, credential):
        return f"The portal's account {name} was kept: {other.name} uses it too."
    try:
        with run.connect(access_of(cluster)) as gateways:
            granted = [grant.advice() for grant in applied_grants.find(gateways.kubernetes, cluster)]
            left = " ".join([_delete_what_is_ours(gateways.kubernetes, cluster, credential), *granted]).strip()
    except (GatewayError, ClusterNotReady) as error:
        run.raise_if_cancelled()
        run.log(f"The portal's account was not deleted: {error.detail}", level="warning", step="account")
        by_hand = account.deletion_command(name, cluster.namespace)
        if cluster.through_agent:
            by_hand = agent.deletion_command(cluster, name)
        advice = f"Unless somebody else has created it again, delete it with: {by_hand}"
        return f"The portal's account was not deleted: {error.detail} {advice}"
    if left:
        run.log(left, level="warning", step="account")
    return left


def _delete_what_is_ours(kubernetes: KubernetesGateway, cluster: Cluster, credential: Credential) -> str:
    """Delete the account and the agent if this registration made them; return what was left alone, as sentences."""
    name, cluster_wide = credential.service_account, not cluster.namespace
    try:
        found = kubernetes.get(Ref.named("ServiceAccount", name, credential.namespace))
    except NotFound:
        if cluster_wide or cluster.through_agent:  # objects may remain, and their owner cannot be determined
            raise
        return ""
    # Earlier versions shared an account between registrations: the last one deletes it, whichever it is annotated for.
    removed = selectors.registrations(cluster, removed=True).filter(state=ClusterState.REMOVED)
    ours = {str(pk) for pk in (cluster.pk, *removed.values_list("pk", flat=True))}
    if why := ownership.why_not_ours(found, credential.account_uid, ours, cluster_wide=cluster_wide):
        return _left_alone(cluster, name, why)
    foreign = agent.hand_over(kubernetes, cluster, found) if cluster.through_agent else []
    try:
        account.delete(kubernetes, name, cluster.namespace, ownership.owner_uid(found, cluster_wide=cluster_wide))
    except Conflict:
        return _left_alone(cluster, name, ownership.CREATED_AGAIN)
    return f"Not deleted, since this connection did not create it: {', '.join(foreign)}." if foreign else ""


def _left_alone(cluster: Cluster, name: str, why: str) -> str:
    warning = f"The account {name} was not deleted: {why}."
    if cluster.through_agent:
        return f"{warning} If the agent is still there, delete it with: {agent.deletion_command(cluster, '')}"
    return warning


def _left_by_registrations(cluster: Cluster) -> str:
    """Return a message on what failed registrations may have left in the cluster, and how to delete it."""
    tried = Operation.objects.filter(subject_type="cluster", subject_id=cluster.pk, memory__has_key="created")
    last = tried.order_by("-created_at").first()
    what, command = unused(cluster, last.memory) if last and not cluster.is_practice else ("", "")
    return f"{what} If it is still there, delete it with: {command}" if what else ""


def mark_removed(cluster: Cluster, reason: str = REMOVED) -> None:
    """Mark a cluster as removed, delete its credentials and stop managing its services and its guests."""
    # Rows are locked in this order everywhere: a cluster, its shares, their guests, and what is on them.
    Cluster.objects.filter(pk=cluster.pk).update(state=ClusterState.REMOVED, inventory_due_at=None)
    cluster.shares.all().delete()
    for guest in cluster.guests.all():
        mark_removed(guest)
    Credential.objects.filter(cluster=cluster).delete()
    cluster.services.filter(state="scratch").delete()
    cluster.services.exclude(state="uninstalled").update(state="uninstalled", verdict="unknown", reason=reason)
    cluster.stacks.filter(state="present").update(state="uninstalled")
