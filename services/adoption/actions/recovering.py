"""Requests a recovery, and saves what a recovery record describes."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction

from anywhere.accounts.models import Organization, User
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog import access, references
from catalog.models import Version
from catalog.publishing.actions import publish_archive
from catalog.rules.definition import version_paths
from catalog.rules.values import put
from services.adoption import errors
from services.adoption.charts import provider_of
from services.backups import actions as backups
from services.backups.models import BackupSchedule, VolumeBackup
from services.core.models import Revision, Service, ServiceState
from services.core.selectors.effective_values import server_version

Record = Mapping[str, Any]  # see services.backups.operations.recording


@transaction.atomic
def request_recovery(
    organization: Organization, user: User, given: Mapping[str, Any], cluster: Cluster | None
) -> Operation:
    """Return the operation that reads the records from a cluster, by default the oldest that answers."""
    storage = backups.changed_storage(organization, given, is_moved=False)
    if (cluster := backups.cluster_for_bucket(organization, cluster)) is None:
        raise errors.no_cluster()
    fields = {key: given.get(key, "") for key in (*backups.STORAGE_FIELDS, "recovery_key")}
    return operations.request(
        kind="recover_backups", organization=organization, summary="Recover the backups of another portal",
        requested_by=user, subject=("storage", organization.pk, storage.bucket),
        input={"storage": fields, "cluster": str(cluster.pk)},
    )  # fmt: skip


@transaction.atomic
def save_service(record: Record, cluster: Cluster, user: User | None) -> Service | None:
    """Return the service of a record as an uninstalled one, on its own cluster if that is connected.

    It has the id that the lost portal gave it, and was never installed by this one: its release stays another's.
    Return None for a service that this portal has managed itself.
    """
    organization = cluster.organization
    if known := Service.objects.filter(pk=record["id"]).first():
        if known.organization_id != organization.pk:
            raise errors.NotRecovered("Another organization of this portal has it.")
        if known.state != ServiceState.UNINSTALLED or known.was_ever_applied:
            return None
        known.revisions.all().delete()
    connected = organization.clusters.filter(state=ClusterState.REGISTERED).exclude(identity="")
    states = [(one, _version(organization, user, one, record)) for one in record["revisions"]]
    last, version = states[-1]
    if version is None:
        raise errors.no_package(f"{last['provider']}/{last['package']}", last["version"])
    service = known or Service(id=record["id"], organization=organization, state=ServiceState.UNINSTALLED)
    service.cluster = connected.filter(identity=record["cluster"]).first() or cluster
    service.name, service.namespace, service.reason = record["name"], record["namespace"], "Recovered from its backups"
    service.labels, service.hook_seconds = record["labels"], record["hook_seconds"]
    service.package, service.version, service.plan = version.package, version, last["plan"]
    service.values, service.secrets = _values(last, version), last["secrets"]
    service.save()
    for number, (state, used) in enumerate(states, 1):
        if used:
            revision = Revision(
                service=service, number=number, version=used, plan=state["plan"], values=_values(state, used),
                status="superseded", kind="recover", summary="Created by the lost portal", created_at=state["at"],
            )  # fmt: skip
            revision.secrets = state["secrets"]
            revision.save(force_insert=True)
    if known is None:
        BackupSchedule.objects.create(service=service, enabled=False, cron=record["cron"], saved_at=last["at"])
        if record["hooks"]:
            backups.save_hooks(service, record["hooks"])
    _save_repositories(service, record)
    return service


def _save_repositories(service: Service, record: Record) -> None:
    for one in record["repositories"]:
        fields = {"former_folder": one["folder"], **{key: one[key] for key in ("method", "mount", "is_mounted")}}
        repository, _ = service.backup_repositories.update_or_create(volume=one["volume"], defaults=fields)
        repository.backups.all().delete()
        VolumeBackup.objects.bulk_create(
            VolumeBackup(repository=repository, snapshot=snapshot, taken_at=at, created_at=at, bytes=size)
            for snapshot, text, size in one["backups"]
            if (at := datetime.fromisoformat(text))
        )


def _version(organization: Organization, user: User | None, state: Record, record: Record) -> Version | None:
    """Return the same chart; for a bundled package, the latest version opens the backups of all earlier ones."""
    recorded = access.packages_of(organization).filter(provider__slug=state["provider"], name=state["package"])
    *chosen, _ = access.package_groups(organization)
    for packages in (*chosen, recorded):
        if same := Version.objects.filter(package__in=packages, digest=state["digest"]).first():
            return same
    package = recorded.first()
    if package and state["provider"] == references.PORTAL:
        return package.latest
    if chart := record.get("charts", {}).get(state["digest"]):
        provider = provider_of(organization, user)
        is_held = provider.packages.filter(name=state["package"]).exists()
        return publish_archive(provider, b64decode(chart), actor=user, is_held=is_held, example=state["values"])
    return package.versions.filter(version=state["version"]).first() if package else None


def _values(state: Record, version: Version) -> Mapping[str, Any]:
    """Return the values with the server's version of that time, which another chart may not have as its default."""
    values: Mapping[str, Any] = state["values"]
    if server_version(version, state["plan"], values) != state["server"]:
        for path in version_paths(version.definition)[:1]:
            values = put(values, path, state["server"])
    return values
