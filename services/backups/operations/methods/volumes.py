"""Copies of volumes. A restore creates the new service's volumes and fills them before it starts."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import mapping_at, name_of, text_at
from anywhere.operations.run import Run
from services.backups import selectors
from services.backups.models import PendingRestore, RepositoryMethod, VolumeBackup
from services.backups.operations import failures, job_runs
from services.backups.operations.methods.protocol import BackupSource, BackupSources, PodOf
from services.backups.rules import claims, hooks, jobs, placement
from services.core.models import Service
from services.core.operations.checks import namespaces
from services.core.operations.release import desired_release, live_objects, ownership
from services.core.operations.release.live_objects import LiveObjects
from services.core.operations.release.rendering import template

STEP = "restore"
RESTORED_FOR = "anywhere/restored-for"


def sources(service: Service, manifest: Sequence[Object], live: LiveObjects, earlier: BackupSources) -> BackupSources:
    """Return the service's volumes."""
    mounts = {name_of(claim): mount for claim in live.claims if (mount := jobs.mount_of(claim, live.pods))}
    known = dict(service.backup_repositories.values_list("volume", "mount")) | mounts
    declared = selectors.declared(service)
    pod = partial(jobs.backup_pod, paths=declared.get("paths", ()), links=declared.get("hardLinks", False))
    names = [*map(name_of, claims.of_release([*claims.plain(manifest), *live.objects])), *mounts]
    pods = {name: partial(pod, mount=mount, volume=name) for name, mount in known.items()}
    return BackupSources(
        {name: BackupSource(RepositoryMethod.VOLUMES, mounts.get(name), pods.get(name)) for name in names}
    )


def reader(service: Service, backup: VolumeBackup, manifest: Sequence[Object]) -> tuple[PodOf, str] | None:
    """Return the pod that restores onto a volume of its own, and counts by the package's command or else the files."""
    count = selectors.declared(service).get("count")
    pod = partial(jobs.drill_pod, mount=backup.repository.mount, snapshot=backup.snapshot, count=count)
    return pod, str((count or jobs.COUNT_FILES)["unit"])


def fill_volumes(run: Run, gateways: Gateways, service: Service) -> None:
    """Restore the volumes of a service that is installed from backups. No operation applies it before that is done."""
    restore = PendingRestore.objects.filter(service=service).first()
    if restore is None or restore.has_volumes:
        return
    export = restore.snapshots.pop(hooks.EXPORT, None)
    stored = {key.rpartition("/")[2]: key for key in restore.snapshots}  # a move keeps its copies in a subfolder
    run.insert_steps([(STEP, "Restore the volumes" if restore.snapshots else "Check the volumes")], before="apply")
    run.extend_deadline(jobs.JOB_SECONDS, STEP)
    with run.step(STEP):
        if restore.source is None:
            raise failures.source_gone(service.name)
        kubernetes, source = gateways.kubernetes, restore.source
        objects = template(service.cluster, gateways, desired_release.of_service(service).request())
        own = [ownership.with_release_marks(claim, service) for claim in claims.plain(objects)]
        wanted = {name_of(claim): claim for claim in (*own, *claims.of_stateful_sets(objects))}
        mounted = live_objects.template_claim_names(objects)
        if shared := (mounted - wanted.keys()) & (mounted if export else stored.keys()):
            raise failures.volumes_not_its_own(shared)
        pairs = claims.pairs(wanted, stored, service.name, source.name)
        empty, unused = wanted.keys() - pairs.keys(), stored.keys() - set(pairs.values())
        if unused and (empty or not pairs):
            raise failures.volumes_unmatched(unused)
        _check_empty(run, kubernetes, service, sorted(empty), is_imported=bool(export))
        for name in sorted(unused):
            run.log(f"{name} is not restored: the service did not have it at that time.", level="warning", step=STEP)
        created = _create_claims(run, kubernetes, service, [wanted[name] for name in pairs])
        run.left_behind = f"The volumes {', '.join(pairs)} are partly restored. A retry continues." if pairs else ""
        started, namespace = {}, namespaces.find(service.cluster, kubernetes, service.namespace)
        rooms = jobs.rooms(pairs, objects)
        for name, volume in pairs.items():
            repository = source.backup_repositories.get(volume=stored[volume])
            meta = job_runs.metadata(repository, service.namespace, "restore", service.pk)
            meta["labels"][placement.GROUP] = jobs.group_of(name)
            snapshot = restore.snapshots[repository.volume]
            mount = jobs.as_mounted_by(repository.mount, name, objects, namespace)
            pod = partial(jobs.restore_pod, mount=mount, volume=name, snapshot=snapshot, room=rooms.get(name))
            started[repository] = job_runs.start(run, kubernetes, repository, meta, pod, service)
        outcomes = job_runs.finish(run, kubernetes, started, STEP)
        if problems := {one.volume: outcome.problem for one, outcome in outcomes.items() if outcome.problem}:
            for ref in created:
                kubernetes.delete(ref)
            raise failures.restore_failed(problems)
        with run.fenced():
            pending = PendingRestore.objects.filter(pk=restore.pk)
            pending.update(has_volumes=True)
            pending.exclude(snapshots__has_key=hooks.EXPORT).delete()


def _check_empty(
    run: Run, kubernetes: KubernetesGateway, service: Service, names: Sequence[str], *, is_imported: bool
) -> None:
    """Warn of the volumes without a backup. An import is for those, and must not write to the data of another."""
    for name in names:
        if not is_imported:
            run.log(f"{name} has no backup and starts empty.", level="warning", step=STEP)
        elif kubernetes.find(Ref.named(claims.CLAIM, name, service.namespace)):
            raise failures.volume_exists(name)


def _create_claims(run: Run, kubernetes: KubernetesGateway, service: Service, wanted: Sequence[Object]) -> list[Ref]:
    """Create the claims, unless an earlier attempt did; raise before creating any when one holds other data."""
    refs = [Ref.named(claims.CLAIM, name_of(claim), service.namespace) for claim in wanted]
    for ref in refs:
        while text_at(live := kubernetes.find(ref), "metadata", "deletionTimestamp"):
            run.detail(STEP, f"Waiting for the deletion of {ref.name}")
            run.sleep(1)
        if live and text_at(live, "metadata", "annotations", RESTORED_FOR) != str(service.pk):
            raise failures.volume_exists(ref.name)
    for ref, claim in zip(refs, wanted, strict=True):
        annotations = {**mapping_at(claim, "metadata", "annotations"), RESTORED_FOR: str(service.pk)}
        if kubernetes.find(ref) is None:
            metadata = {**claim["metadata"], "namespace": service.namespace, "annotations": annotations}
            kubernetes.create({**claim, "metadata": metadata})
    return refs


def delete_restored(kubernetes: KubernetesGateway, service: Service) -> None:
    """Delete the claims that were filled for a service; without a release, its uninstall does not know them."""
    for claim in kubernetes.list(kinds.collection(claims.CLAIM), service.namespace):
        if text_at(claim, "metadata", "annotations", RESTORED_FOR) == str(service.pk):
            ref = Ref.named(claims.CLAIM, name_of(claim), service.namespace)
            kubernetes.delete(ref, uid=claim["metadata"]["uid"])
