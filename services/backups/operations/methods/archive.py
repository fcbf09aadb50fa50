"""Archives, which a package writes and restores itself. The portal gives it place and keys, and checks on it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import name_of
from anywhere.lib.errors import AppError
from anywhere.operations.run import Run
from catalog.models import Version
from catalog.rules.values import find, overlay
from services.backups import errors, selectors
from services.backups.models import (
    BackupSchedule,
    RepositoryMethod,
    ServiceArchive,
    VolumeBackup,
    VolumeRepository,
)
from services.backups.operations import failures
from services.backups.operations.methods.protocol import BackupSource, BackupSources, PodOf
from services.backups.rules import archives, claims, jobs, reports
from services.builds.selectors import network_variables
from services.core.models import Service, ServiceState
from services.core.operations.checks import carry_check
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import desired_release, ownership
from services.core.operations.release.live_objects import LiveObjects
from services.core.operations.release.rendering import template
from services.core.rules.apply import carry
from services.core.selectors.effective_values import is_standby, merged, merged_values

CHECK_SECONDS = 75
NETWORK_ENTRIES = {"ca.crt": "CA_CERTIFICATES", "proxy": "https_proxy", "no-proxy": "no_proxy"}
SOURCE_SILENT = "{} could not archive its latest writes. What the backup storage has is restored."


@dataclass(frozen=True)
class ArchiveCheck:
    """Without a `problem`, all that was written is archived. `needs_backup`: no base backup leads to it."""

    problem: str = ""
    needs_backup: bool = False


def _repository(service: Service) -> VolumeRepository:
    fields = {"service": service, "volume": archives.ARCHIVE}
    return VolumeRepository.objects.filter(**fields).first() or VolumeRepository(**fields)


def _folder(service: Service) -> str:
    return _repository(service).folder


def _secret(service: Service) -> Ref:
    return Ref.named("Secret", f"{service.name}-archive-{_repository(service).owner_name[-6:]}", service.namespace)


def _writes(service: Service, declared: archives.Declared, values: Mapping[str, Any]) -> bool:
    """Return whether the archive is on. While nobody has decided, it is for a new service."""
    if not declared or find(values, declared["enabled"]):
        return False
    if schedule := BackupSchedule.objects.filter(service=service).first():
        return schedule.enabled
    storage = None if service.is_installed else selectors.find_storage(service)
    return storage is not None and storage.created_at < service.created_at


def added_values(service_id: str, version: Version, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the archive's values. They are not the service's own, so no edit, rollback or export has them."""
    declared = selectors.declared_archive(version)
    service = Service.objects.filter(pk=service_id).first() if declared else None
    if service is None:
        return {}
    row = ServiceArchive.objects.filter(service=service).first() or ServiceArchive()
    folder = _folder(service) if _writes(service, declared, values) else ""
    return archives.values(declared, _secret(service).name, folder, row.source_folder, row.moment)


def release_without_source(service: Service) -> desired_release.DesiredRelease:
    """Return the desired release of a restored service, as if it had not been restored."""
    release, declared = desired_release.of_service(service), selectors.declared_archive(service.version)
    folder = _folder(service) if _writes(service, declared, release.merged) else ""
    own_archive = archives.values(declared, _secret(service).name, folder, "", None)
    return replace(release, values=overlay([archives.without_added(declared, release.values), own_archive]))


def delete_traces_of_source(gateways: Gateways, service: Service) -> None:
    """Once `release_without_source` runs, delete the source's key and the Helm revisions that name its folder."""
    declared, name, namespace = selectors.declared_archive(service.version), service.name, service.namespace
    if _writes(service, declared, merged_values(service)):
        _apply_secret(gateways, service, "")
    else:
        gateways.kubernetes.delete(_secret(service))
    for release in gateways.helm.history(name, namespace)[:-1]:
        folder, _ = archives.restored_from(declared, gateways.helm.values(name, namespace, release.revision))
        if folder:
            gateways.helm.delete_record(name, namespace, release.revision)


def began_as_standby(service: Service) -> bool:
    """Return whether the service is or was a standby. It reads its source's archive well into its promotion."""
    first = service.revisions.order_by("number").first() or service
    declared = first.version.definition.get("standby")
    was_standby = declared and find(merged(first.version, first.plan, first.values), declared["enabled"], False)
    return bool(was_standby) or is_standby(service)


def _reads_source(service: Service) -> bool:
    return not service.revisions.exclude(status="failed").exists() or began_as_standby(service)


def writer_of(service: Service, manifest: Sequence[Object]) -> archives.ArchiveWriter | None:
    """Return what writes the service's archive in this manifest."""
    return archives.writer_of(selectors.declared_archive(service.version), manifest, _folder(service))


def sources(service: Service, manifest: Sequence[Object], live: LiveObjects, earlier: BackupSources) -> BackupSources:
    """Return the archive in place of all volumes."""
    if not selectors.declared_archive(service.version):
        return earlier
    if (writer := writer_of(service, manifest)) is None:
        return BackupSources(problem=archives.NOT_APPLIED)
    return BackupSources(
        {archives.ARCHIVE: BackupSource(RepositoryMethod.ARCHIVE, writer.mount, lambda _: writer.backup_pod())}
    )


def reader(service: Service, backup: VolumeBackup, manifest: Sequence[Object]) -> tuple[PodOf, str] | None:
    """Return the pod of the package's own drill, if it has one."""
    writer = writer_of(service, manifest)
    if writer is None or "unit" not in writer.declared:
        return None
    return lambda _: writer.drill_pod(backup.snapshot), writer.declared["unit"]


def prepare(run: Run, gateways: Gateways, service: Service) -> None:
    """Before Helm runs: record whether the archive is on, and put its Secret into the namespace."""
    declared, now = selectors.declared_archive(service.version), timezone.now()
    writes = bool(declared) and _writes(service, declared, merged_values(service))
    row = ServiceArchive.objects.filter(service=service).first()
    if row is None and not writes:
        return
    row = row or ServiceArchive(service=service)
    restores = row.source_folder and not service.applied_generation
    if (writes or restores) and selectors.needs_access_keys(service.version) and selectors.storage_of(service).role:
        raise errors.needs_access_keys([service.name])
    if restores and not service.restorable_until:
        _before_restore(run, gateways, service, row.source)
    with desired_release.locked(service), run.fenced():
        row.started_at = (row.started_at or now) if writes else None
        row.save()
        first = {"enabled": writes, "cron": selectors.default_cron(service), "saved_at": now, "next_sync_at": now}
        BackupSchedule.objects.update_or_create(service=service, defaults={"next_sync_at": now}, create_defaults=first)
    if writes or row.source_folder:
        _apply_secret(gateways, service, row.source_folder)


def _before_restore(run: Run, gateways: Gateways, service: Service, source: Service | None) -> None:
    """Refuse volumes whose data would be taken for the restored one; let a running source archive its last writes."""
    if not service.is_installed:
        objects = template(service.cluster, gateways, desired_release.of_service(service).request())
        for name in map(name_of, claims.of_release(objects)):
            if gateways.kubernetes.find(Ref.named(claims.CLAIM, name, service.namespace)):
                raise failures.volume_exists(name)
    run.extend_deadline(jobs.JOB_SECONDS, "restore")
    run.save_checkpoint(settle_seconds=jobs.JOB_SECONDS)  # its pods restore before they become ready
    if source and source.state == ServiceState.PRESENT and not source.suspension:
        checked = None
        with suppress(AppError), open_cluster(access_of(source.cluster)) as theirs:
            checked = check(theirs, source)
            transfer: carry.Transfer = "promotion" if is_standby(service) else "restore"
            carry_check.name_losses(run, theirs.kubernetes, source, transfer, "namespace", operation="restore")
        if checked is None or checked.problem:
            run.log(SOURCE_SILENT.format(source.name), level="warning", step="namespace")


def _apply_secret(gateways: Gateways, service: Service, source_folder: str) -> None:
    storage, ref = selectors.storage_of(service), _secret(service)
    folders = {"key": _folder(service), "restore-key": source_folder}
    network = network_variables(service.organization_id, service.cluster_facts)
    if not archives.is_proxied(storage.endpoint, network.get("no_proxy", "")):
        network.pop("https_proxy", None)
    entries = {
        "endpoint": storage.endpoint,
        "bucket": storage.bucket,
        "region": archives.signing_region(storage.endpoint, storage.region),
        "access-key-id": storage.keys["access_key_id"],
        "secret-access-key": storage.keys["secret_access_key"],
        "role": storage.role,
        "is-new": "" if selectors.backups_of(service).exists() else "yes",
        **{name: network[variable] for name, variable in NETWORK_ENTRIES.items() if variable in network},
        **{name: jobs.password(storage.keys["recovery_key"], folder) for name, folder in folders.items() if folder},
    }
    if not source_folder or not _reads_source(service):
        entries["restore-key"] = ""  # not left out: a pod may mount it, and an apply keeps what others own too
    gateways.kubernetes.apply(jobs.secret({"name": ref.name, "namespace": ref.namespace}, entries), force=True)


def sync_secret(gateways: Gateways, service: Service, manifest: Sequence[Object]) -> None:
    """Give the Secret the storage's present keys while the release uses it; delete it once the archive is off."""
    for row in ServiceArchive.objects.filter(service=service):
        if _secret(service).name in str(manifest):
            _apply_secret(gateways, service, row.source_folder)
        elif not row.started_at and not row.source_folder:
            gateways.kubernetes.delete(_secret(service))


def delete_secret(gateways: Gateways, service: Service) -> None:
    """Delete the Secret of an uninstalled service."""
    if ServiceArchive.objects.filter(service=service).exists():
        gateways.kubernetes.delete(_secret(service))


def check(gateways: Gateways, service: Service) -> ArchiveCheck | None:
    """Archive all that was written so far; return None when no pod that writes the archive answers."""
    has_release = ownership.check_owner(gateways.helm, service)
    writer = writer_of(service, gateways.helm.manifest(service.name, service.namespace)) if has_release else None
    if writer is None:
        return None
    workload, container = name_of(writer.workload), writer.container["name"]
    target = CommandTarget(gateways.kubernetes, service.namespace, workload, container, service.secret_texts)
    for pod in target.ready():
        with suppress(GatewayError):
            ran = target.run(pod, [*writer.declared["command"], "check"], CHECK_SECONDS)
            if ran.exit_code in (0, archives.NEEDS_BACKUP):
                return ArchiveCheck(needs_backup=ran.exit_code == archives.NEEDS_BACKUP)
            if ran.exit_code != archives.NOT_WRITING:
                return ArchiveCheck(reports.cause(ran.error_lines))
    return None
