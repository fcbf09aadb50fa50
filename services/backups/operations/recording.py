"""Keeps a service's recovery record in the bucket: what another portal needs to list its backups and restore them."""

from __future__ import annotations

import hashlib
import json
from base64 import b64encode
from datetime import timedelta
from typing import Any

from django.db.models import OuterRef, Subquery
from django.utils import timezone

from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.kubernetes.objects import condition, is_condition_true, text_at
from anywhere.lib import redact
from catalog import references
from catalog.charts import cache
from catalog.models import Version
from services.backups import selectors
from services.backups.models import BackupHooks, BackupSchedule, RepositoryMethod, VolumeRepository
from services.backups.rules import bucket, jobs, reports, sealed_records
from services.builds.selectors import network_variables
from services.core.models import Revision, Service
from services.core.operations import cluster_jobs
from services.core.selectors.effective_values import server_version

FORMAT, REVISIONS = 1, 20
LABEL = "anywhere/recovery-record"
MOST_CHARACTERS = 1_000_000  # of a Secret
LOOK_AGAIN = timedelta(seconds=5)


def sync_record(kubernetes: KubernetesGateway, service: Service) -> None:
    """Start the job that writes the record if that has changed, or save how the job has ended."""
    repositories = list(service.backup_repositories.filter(backups__isnull=False).distinct().order_by("created_at"))
    if service.cluster.is_practice or not repositories or not (newest := _revisions(service)):
        return
    storage, schedule = selectors.storage_of(service), BackupSchedule.objects.filter(service=service)
    record, key = _record(service, newest[::-1], repositories), storage.keys["recovery_key"]
    digest = hashlib.sha256(json.dumps([record, key, storage.endpoint, storage.bucket]).encode()).hexdigest()
    if schedule.filter(record_digest=digest).update(record_problem=""):
        return
    ref = Ref.named("Job", f"record-{digest[:16]}", service.namespace)
    network = network_variables(service.organization_id, service.cluster_facts)
    job = kubernetes.find(ref)
    if job is None:
        # The job of an earlier record would stay, or overwrite this one.
        cluster_jobs.delete(kubernetes, ref.namespace, f"{LABEL}={service.pk}")
        mount, labels = repositories[0].mount, {LABEL: str(service.pk)}
        meta = {"name": ref.name, "namespace": ref.namespace, "labels": labels}
        name = sealed_records.folder(key) + repositories[0].owner_name
        pod = jobs.mirrored(bucket.pod(ref.name, mount, "put", name), mount, selectors.mirror_of(service))
        login = bucket.environment(
            {"endpoint": storage.endpoint, "bucket": storage.bucket, "region": storage.region, **storage.keys}
        )
        content = jobs.secret(
            {**meta, "name": bucket.content_name(ref.name)}, {"content": _content(record, newest, key)}
        )
        cluster_jobs.start(kubernetes, bucket.job(meta, pod), [jobs.secret(meta, login | network), content])
    if job is None or not cluster_jobs.has_ended(job):
        schedule.update(next_sync_at=timezone.now() + LOOK_AGAIN)
        return
    if is_condition_true(job, "Failed"):
        last = cluster_jobs.last_pod(kubernetes, ref)
        cause = reports.cause(cluster_jobs.log(kubernetes, last, bucket.CONTAINER, 5) if last else [])
        hidden = {storage.keys["secret_access_key"], *redact.secrets_in(network.get("https_proxy", ""))}
        cause = cause or f"{text_at(condition(job, 'Failed'), 'message')}. Its job needs the image {bucket.IMAGE}."
        schedule.update(record_problem=redact.text(cause, hidden, 500))
    else:
        schedule.update(record_digest=digest, record_problem="")
    kubernetes.delete(ref)


def _revisions(service: Service) -> list[Revision]:
    """Return the latest revisions and those in force at a backup, newest first."""
    revisions = service.revisions.exclude(status="failed").order_by("-number")
    in_force = Subquery(revisions.filter(created_at__lte=OuterRef("taken_at")).values("pk")[:1])
    wanted = {
        *revisions.values_list("pk", flat=True)[:REVISIONS],
        *selectors.backups_of(service).values_list(in_force, flat=True),
    }
    return list(revisions.filter(pk__in=wanted - {None}).select_related("version__package__provider"))


def _record(service: Service, revisions: list[Revision], repositories: list[VolumeRepository]) -> dict[str, Any]:
    own = BackupHooks.objects.filter(service=service).first()
    return {
        "format": FORMAT, "id": str(service.pk), "name": service.name, "namespace": service.namespace,
        "labels": service.labels, "hook_seconds": service.hook_seconds, "cluster": service.cluster.identity,
        "hooks": own.commands if own else {}, "cron": BackupSchedule.objects.get(service=service).cron,
        "revisions": [
            {
                "at": one.created_at.isoformat(), "provider": one.version.package.provider.slug,
                "package": one.version.package.name, "version": one.version.version, "digest": one.version.digest,
                "server": server_version(one.version, one.plan, one.values), "plan": one.plan, "values": one.values,
                "secrets": one.secrets or {},
            }
            for one in revisions
        ],
        "repositories": [
            {"volume": one.volume, "method": one.method, "folder": one.folder, "mount": one.mount,
             "is_mounted": one.is_mounted, "backups": _listed(one)}
            for one in repositories
        ],
    }  # fmt: skip


def _listed(repository: VolumeRepository) -> list[list[Any]]:
    """Return the backups that only their package can list. restic's are listed at the recovery."""
    rows = repository.backups.order_by("taken_at") if repository.method == RepositoryMethod.ARCHIVE else []
    return [[one.snapshot, one.taken_at.isoformat(), one.bytes] for one in rows]


def _content(record: dict[str, Any], newest: list[Revision], key: str) -> str:
    """Return the sealed record with as many charts as fit, newest first. Every portal has the bundled ones."""
    versions: dict[str, Version] = {one.version.digest: one.version for one in newest}
    content, charts = sealed_records.sealed(record, key), dict[str, str]()
    for digest, version in versions.items():
        if version.package.provider.slug != references.PORTAL:
            charts[digest] = b64encode(cache.fetch(digest).read_bytes()).decode()
            if len(larger := sealed_records.sealed({**record, "charts": charts}, key)) > MOST_CHARACTERS:
                break
            content = larger
    return content
