"""What asks a cluster outside of an operation: the parts of a dump file, and the lag."""

from __future__ import annotations

from datetime import datetime

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.objects import name_of
from anywhere.lib.errors import AppError
from services.core.models import Service
from services.core.operations import cluster_jobs
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import ownership
from services.imports import errors, rules, selectors
from services.imports.models import ServiceImport
from services.imports.operations.verbs import job_of

PART_SECONDS, LAG_SECONDS = 120, 25


def receive(service: Service, offset: int, part: bytes) -> ServiceImport:
    """Pass a part of the file on to the job that waits for it; raise NoImport."""
    row = selectors.rows().filter(service=service).first()
    if row is None or row.received_bytes is None or row.operation is None or not row.is_busy:
        raise errors.NoImport(f"{service.name} waits for no file.")
    if offset > row.received_bytes or (end := offset + len(part)) > row.file_bytes:
        raise errors.NoImport(f"The next part begins at {row.received_bytes}, and the file ends at {row.file_bytes}.")
    if end > row.received_bytes:
        with open_cluster(access_of(service.cluster)) as gateways:
            pod = cluster_jobs.last_pod(gateways.kubernetes, job_of(service, row.operation, "file"))
            command = [*rules.APPEND, str(offset), str(len(part))]
            ran = pod and gateways.kubernetes.run(
                service.namespace, name_of(pod), command, container="service", seconds=PART_SECONDS, stdin=part
            )
        if not ran or ran.output.strip() != str(end):
            raise errors.NoImport(f"The import's pod did not store the part. {ran.errors[:300] if ran else ''}".strip())
        ServiceImport.objects.filter(pk=row.pk, received_bytes__isnull=False).update(received_bytes=end)
        row.received_bytes = end
    return row


def measure(row: ServiceImport, now: datetime) -> None:
    """Save how far the service is behind its source, or why it does not follow."""
    lag, problem, service = None, errors.NO_POD, row.service
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            ownership.check_owner(gateways.helm, service)
            target = CommandTarget.of(gateways.kubernetes, service, "")
            for pod in target.ready()[:1]:
                ran = target.run(pod, selectors.declared(service).get("lag", ["false"]), LAG_SECONDS)
                lag = int(ran.answer) if not ran.exit_code and ran.answer.isdecimal() else None
                problem = " ".join(ran.error_lines) if lag is None else ""
    except AppError as error:
        problem = f"{error.title}. {error.detail}"
    since = (row.failing_since or now) if problem else None
    following = ServiceImport.objects.filter(selectors.FOLLOWING, pk=row.pk)
    following.update(lag_bytes=lag, measured_at=now, problem=problem[:600], failing_since=since)
