"""Sets the backup storage after a job in a cluster has tried it."""

from __future__ import annotations

from collections.abc import Mapping

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.access import SYSTEM_NAMESPACE
from anywhere.clusters.selectors import facts_of
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import is_condition_true
from anywhere.lib import redact
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups import actions
from services.backups.operations import failures
from services.backups.rules import bucket, jobs, reports
from services.builds.selectors import network_variables
from services.core.operations import cluster_jobs
from services.core.operations.checks import namespaces

TRY = ("try", "Write, read, delete and list from a cluster")


@handler("set_backup_storage", steps=(TRY, ("save", "Save the storage")), deadline_seconds=2 * bucket.SECONDS)
def set_backup_storage(run: Run) -> None:
    """Try the bucket and save it with the region that it has accepted. The result says who tried it."""
    given, organization, user = run.input["storage"], run.operation.organization, run.operation.requested_by
    run.secrets.add(given["secret_access_key"])
    run.left_behind = failures.STORAGE_UNCHANGED
    working, cluster = None, Cluster.objects.filter(pk=run.input["cluster"]).first()
    if cluster is None:
        run.skip("try", "Not checked: that needs a real cluster that answers.")
    else:
        with run.step("try"), run.connect(access_of(cluster)) as gateways:
            working = tried(run, gateways.kubernetes, cluster, given)
    with run.step("save"), run.fenced(organization):
        actions.set_storage(organization, user, working or given, is_moved=run.input["is_moved"])
    run.result = {"checked_from": cluster.name if cluster and working else ""}


def namespace_for_jobs(cluster: Cluster, kubernetes: KubernetesGateway) -> tuple[str, Object | None]:
    """Return the name of the namespace for jobs that belong to no service, and the namespace if it can be read."""
    name = cluster.namespace if cluster.access_mode == "namespace" else SYSTEM_NAMESPACE
    if (namespace := namespaces.find(cluster, kubernetes, name)) is None:
        return "default", namespaces.find(cluster, kubernetes, "default")
    return name, namespace


def start_job(
    run: Run,
    kubernetes: KubernetesGateway,
    cluster: Cluster,
    given: Mapping[str, str],
    action: str,
    seconds: int = bucket.SECONDS,
) -> cluster_jobs.JobWait:
    """Start bucket.sh for a storage that is not saved yet, and return the wait for its job."""
    name, namespace = namespace_for_jobs(cluster, kubernetes)
    meta: Object = {"name": f"storage-{action}-{run.operation.pk.hex[-12:]}", "namespace": name, "labels": {}}
    network = network_variables(cluster.organization_id, facts_of(cluster))
    mount, mirror = bucket.mount_in(namespace), facts_of(cluster).get("image_mirror", "")
    job = bucket.job(meta, jobs.mirrored(bucket.pod(meta["name"], mount, action), mount, mirror), seconds)
    run.secrets |= redact.secrets_in(network.get("https_proxy", ""))
    cluster_jobs.start(kubernetes, job, [jobs.secret(meta, bucket.environment(given) | network)])
    return cluster_jobs.JobWait(run, kubernetes, Ref.of(job))


def tried(run: Run, kubernetes: KubernetesGateway, cluster: Cluster, given: Mapping[str, str]) -> dict[str, str] | None:
    """Return the storage with the region that the bucket has accepted; None when the cluster cannot run the job."""
    wait = start_job(run, kubernetes, cluster, given, "trial")
    why = wait.until(lambda job, _: cluster_jobs.has_ended(job), "try", label=f"On {cluster.name}")
    job, pod = kubernetes.get(wait.job), cluster_jobs.last_pod(kubernetes, wait.job)
    lines = cluster_jobs.log(kubernetes, pod, bucket.CONTAINER, 5) if pod and not why else []
    kubernetes.delete(wait.job)
    if is_condition_true(job, "Failed"):
        raise failures.storage_refused(cluster.name, reports.cause(lines) or "Its job has failed, and left no log.")
    if not lines:
        run.skip("try", f"Not checked: its job gave no result on {cluster.name}. {why}")
        return None
    region = lines[-1].strip()
    return {**given, "region": region} if region != bucket.environment(given)["REGION"] else dict(given)
