"""Reads the recovery records in a bucket from a cluster, sets it as the storage, and lists its backups."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from django.core.exceptions import ValidationError
from django.db import DataError, IntegrityError
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.kubernetes.objects import name_of, text_at
from anywhere.lib.errors import AppError
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.adoption import errors
from services.adoption.actions import recovering
from services.backups import actions as backups
from services.backups.models import RepositoryMethod, VolumeRepository
from services.backups.operations import job_runs, recording, storage, sync
from services.backups.rules import bucket, jobs, sealed_records
from services.core.operations import cluster_jobs

STEPS = (
    storage.TRY,
    ("read", "Read the recovery records"),
    ("save", "Save the storage and the services"),
    ("list", "List the backups"),
)
READ_SECONDS, AT_ONCE = 3600, 5
MALFORMED = (KeyError, IndexError, TypeError, ValueError, ValidationError, DataError, IntegrityError)


@handler("recover_backups", steps=STEPS, deadline_seconds=4 * READ_SECONDS)
def recover_backups(run: Run) -> None:
    """Create a service for each recovery record, and list the backups that its folders have now; idempotent."""
    given, cluster = run.input["storage"], Cluster.objects.select_related("organization").get(pk=run.input["cluster"])
    run.secrets |= {given["secret_access_key"], given["recovery_key"]}
    with run.connect(access_of(cluster)) as gateways:
        if "recovered" not in run.checkpoint:
            run.left_behind = "The backup storage was not changed."
            with run.step("try"):
                given = storage.tried(run, gateways.kubernetes, cluster, given) or given
            with run.step("read"):
                contents = list(_contents(run, gateways.kubernetes, cluster, given))
                if not contents:
                    raise errors.no_records(given["bucket"])
            with run.step("save"):
                _save(run, cluster, given, contents)
        run.left_behind = "The storage is set, but not all backups are listed. Recover again."
        with run.step("list"):
            unlisted = _list(run, gateways.kubernetes, cluster)
    left = [*run.checkpoint["left"], *unlisted]
    for sentence in left:
        run.log(sentence, level="warning")
    run.result = {"recovered": sorted(run.checkpoint["recovered"].values()), "left": left}


def _contents(run: Run, kubernetes: KubernetesGateway, cluster: Cluster, given: Mapping[str, str]) -> Iterator[bytes]:
    """Yield the content of each record. They come through a command, since a log would cut them short."""
    wait = storage.start_job(run, kubernetes, cluster, given, "wait", seconds=READ_SECONDS)
    try:
        why = wait.until(
            lambda job, pod: text_at(pod, "status", "phase") == "Running" or cluster_jobs.has_ended(job), "read"
        )
        if why:
            raise errors.NotRecovered(f"Its job did not start on {cluster.name}: {why}")
        pod, rest = name_of(cluster_jobs.last_pod(kubernetes, wait.job)), b""
        command = bucket.command("get", sealed_records.folder(given["recovery_key"]))
        for part in kubernetes.stream(
            wait.job.namespace or "", pod, command, container=bucket.CONTAINER, seconds=READ_SECONDS
        ):
            *lines, rest = (rest + part)[-2 * recording.MOST_CHARACTERS - len(part) :].split(b"\n")
            yield from filter(None, lines)
    finally:
        kubernetes.delete(wait.job)


def _save(run: Run, cluster: Cluster, given: Mapping[str, str], contents: Sequence[bytes]) -> None:
    user, recovered, left = run.operation.requested_by, {}, []
    with run.fenced(cluster.organization):
        backups.set_storage(cluster.organization, user, given, is_moved=False)
    for content in contents:
        run.raise_if_cancelled()
        record = sealed_records.opened(content, given["recovery_key"]) or {}
        name = str(record.get("name", "A record"))[:63]
        try:
            if record["format"] > recording.FORMAT:
                raise errors.NotRecovered("A later version of the portal has written it. Upgrade this one.")
            if service := recovering.save_service(record, cluster, user):
                recovered[str(service.pk)] = service.name
        except AppError as error:
            left.append(f"{name} is skipped: {error.detail}")
        except MALFORMED:
            left.append(f"{name} is skipped: its record is damaged.")
    run.save_checkpoint(recovered=recovered, left=left)


def _list(run: Run, kubernetes: KubernetesGateway, cluster: Cluster) -> list[str]:
    """Record what restic's repositories hold: jobs may have written to them after the portal was lost."""
    rows = VolumeRepository.objects.filter(service__in=list(run.checkpoint["recovered"])).exclude(
        method=RepositoryMethod.ARCHIVE
    )
    repositories, problems = list(rows.order_by("pk")), []
    name, namespace = storage.namespace_for_jobs(cluster, kubernetes)
    pod = partial(jobs.listing_pod, mount=bucket.mount_in(namespace), action="list")
    for first in range(0, len(repositories), AT_ONCE):
        started = {
            one: job_runs.start(run, kubernetes, one, job_runs.metadata(one, name, "list", run.operation.pk), pod)
            for one in repositories[first : first + AT_ONCE]
        }
        for one, outcome in job_runs.finish(run, kubernetes, started, "list").items():
            sync.record(one, outcome, timezone.now())
            if outcome.problem:
                problems.append(f"The backups of {one.volume} of {one.service.name} are not listed: {outcome.problem}")
    return problems
