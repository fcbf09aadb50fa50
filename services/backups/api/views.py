"""API views for the backup storage and the backups of volumes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from django.http import StreamingHttpResponse
from django.utils import timezone
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import get_organization, require
from anywhere.accounts.models import Organization, User
from anywhere.clusters.access import get_cluster_by_name
from anywhere.clusters.models import Cluster
from anywhere.lib.api.downloads import DownloadView
from anywhere.lib.api.serializers import EmptyIn
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.approvals import credentials
from services.backups import actions, bound_services, errors, live, restore_plans, selectors
from services.backups.api.serializers import (
    BackupHooksIn,
    BackupHooksOut,
    BackupScheduleIn,
    BackupStorageIn,
    BackupStorageOut,
    PlanRestoreIn,
    RecoveryKeyOut,
    RestoreBackupIn,
    RestorePlanOut,
    TryBackupStorageIn,
    VolumeBackupsOut,
)
from services.backups.models import BackupHooks, Storage
from services.core.access import get_service
from services.core.live import connection


def _login_of(organization: Organization, user: User, service_id: UUID) -> dict[str, str]:
    """Return the endpoint, bucket and keys of an object store service."""
    service = get_service(user, service_id, to="reveal")
    if service.organization_id != organization.pk or "secret-access-key" not in service.binding.get("keys", ()):
        raise errors.not_an_object_store(service.name)
    return {key.replace("-", "_"): value for key, value in connection.reveal(service, user).items()}


def storage_and_cluster(
    organization: Organization, user: User, body: Mapping[str, Any]
) -> tuple[dict[str, Any], Cluster | None]:
    """Return the storage that a TryBackupStorageIn describes, and the cluster to try it from if it implies one."""
    cluster = get_cluster_by_name(organization, str(body["cluster"])) if "cluster" in body else None
    if "service" not in body:
        return dict(body), cluster
    return {**_login_of(organization, user, body["service"]), **body}, cluster or get_service(
        user, body["service"]
    ).cluster


class BackupStorage(ApiView):
    """Where an organization's backups go."""

    @extend_schema(operation_id="backups_storage", responses=BackupStorageOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return the bucket, without its keys."""
        storage = Storage.objects.filter(organization=get_organization(request.user, org, applies_limit=True)).first()
        return self.show(BackupStorageOut, storage or Storage())

    @extend_schema(operation_id="backups_set_storage", request=BackupStorageIn, responses=BackupStorageOut)
    def post(self, request: ApiRequest, org: str) -> Response:
        """Set the bucket, untried. Services with volumes that are installed from now on are backed up to it."""
        organization, body = get_organization(request.user, org, to="own"), self.read(BackupStorageIn)
        given = _login_of(organization, request.user, body["service"]) if "service" in body else {}
        storage = actions.set_storage(organization, request.user, {**given, **body}, is_moved=body["is_moved"])
        return self.show(BackupStorageOut, storage)


class BackupStorageTrial(ApiView):
    """Setting the storage only if it works."""

    @extend_schema(operation_id="backups_try_storage", request=TryBackupStorageIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return the operation that writes, reads, deletes and lists from a cluster, and then sets the bucket.

        Its result has the name of that cluster as `checked_from`, which is empty if no cluster could try it.
        """
        organization, body = get_organization(request.user, org, to="own"), self.read(TryBackupStorageIn)
        given, cluster = storage_and_cluster(organization, request.user, body)
        operation = actions.request_storage(organization, request.user, given, cluster, is_moved=body["is_moved"])
        return self.accepted(OperationOut(operation).data)


class RecoveryKey(ApiView):
    """The key of an organization's backups."""

    keep_answers = "no"

    @extend_schema(operation_id="backups_recovery_key", request=EmptyIn, responses=RecoveryKeyOut)
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return the recovery key, and write an audit entry."""
        organization = get_organization(request.user, org, to="own")
        self.read(EmptyIn)
        return self.show(RecoveryKeyOut, {"recovery_key": actions.reveal_recovery_key(organization, request.user)})


class ServiceVolumeBackups(ApiView):
    """The backups of a service's volumes."""

    @extend_schema(operation_id="backups_list", responses=VolumeBackupsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the backups with the results of their test restores, also of an uninstalled service."""
        return self.show(VolumeBackupsOut, selectors.volume_backups(get_service(request.user, id), timezone.now()))

    @extend_schema(operation_id="backups_create", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that takes a backup now. The first one also turns scheduled backups on."""
        service = get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        return self.accepted(OperationOut(actions.request_backup(service, request.user)).data)


class ServiceBackupSchedule(ApiView):
    """The schedule of a service's backups."""

    @extend_schema(operation_id="backups_schedule", request=BackupScheduleIn, responses=VolumeBackupsOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Turn scheduled backups on or off. Existing ones stay. Only a service with continuous backups restarts."""
        service = get_service(request.user, id, to="change")
        actions.set_schedule(service, request.user, **self.read(BackupScheduleIn))
        return self.show(VolumeBackupsOut, selectors.volume_backups(service, timezone.now()))


class ServiceBackupHooks(ApiView):
    """The commands that export and import the data of a chart whose files cannot be copied while it runs."""

    keep_answers = "sealed"

    @extend_schema(operation_id="backups_hooks", responses=BackupHooksOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the hooks. Viewers may not read them."""
        service = get_service(request.user, id, to="reveal")
        if row := BackupHooks.objects.filter(service=service).first():
            credentials.require(service, request.user)  # a command may have a password
        return self.show(BackupHooksOut, row.commands if row else {})

    @extend_schema(operation_id="backups_set_hooks", request=BackupHooksIn, responses=BackupHooksOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Set the hooks for the next backups. A service that is restored from this one gets them too."""
        service = get_service(request.user, id, to="reveal")
        require(request.user, service.organization_id, "change")
        commands = {key.removesuffix("_command"): value for key, value in self.read(BackupHooksIn).items()}
        actions.set_hooks(service, request.user, commands)
        return self.show(BackupHooksOut, commands)

    @extend_schema(operation_id="backups_remove_hooks", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Remove the hooks: files are copied again."""
        service = get_service(request.user, id, to="reveal")
        require(request.user, service.organization_id, "change")
        actions.set_hooks(service, request.user, {})
        return Response(status=204)


class Drill(ApiView):
    """The proof that a backup can be restored."""

    @extend_schema(operation_id="backups_drill", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that restores the newest backup into a temporary service, counts, and deletes it."""
        service = get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        return self.accepted(OperationOut(actions.request_drill(service, request.user)).data)


class PlanRestore(ApiView):
    """What a restore would leave out."""

    @extend_schema(operation_id="backups_plan_restore", request=PlanRestoreIn, responses=RestorePlanOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the values that the new service would not inherit, and what its data would lack. Nothing changes."""
        source, body = get_service(request.user, id, to="change"), self.read(PlanRestoreIn)
        cluster = get_cluster_by_name(source.organization, str(body.get("cluster", source.cluster_id)))
        plan = restore_plans.plan(source, cluster, body.get("at"), body.get("values"))
        if "namespace" in body:
            bound_services.check_within_reach(source, plan.values, cluster, body["namespace"])
        return self.show(RestorePlanOut, plan)


class RestoreBackup(ApiView):
    """Restoring a backup."""

    @extend_schema(operation_id="backups_restore", request=RestoreBackupIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that installs a new service with the data. The old one is not needed, nor changed."""
        source, body = get_service(request.user, id, to="change"), self.read(RestoreBackupIn)
        cluster = get_cluster_by_name(source.organization, str(body.get("cluster", source.cluster_id)))
        operation = actions.request_restore(
            source, request.user, name=body["name"], namespace=body.get("namespace", source.namespace),
            cluster=cluster, at=body.get("at"), values=body.get("values"),
        )  # fmt: skip
        return self.accepted(OperationOut(operation).data)


class DownloadData(DownloadView):
    """A service's data as a file."""

    @extend_schema(
        operation_id="backups_download",
        parameters=[
            OpenApiParameter(
                "check", bool, description="Only check whether it may be downloaded; the response is then 204."
            )
        ],
        responses={(200, "application/octet-stream"): OpenApiTypes.BINARY, 204: None},
    )
    def get(self, request: ApiRequest, id: UUID) -> StreamingHttpResponse | Response:
        """Return the present data in its engine's own format, and write an audit entry. A failure breaks it off."""
        service = get_service(request.user, id, to="reveal")
        if request.query_params.get("check") == "true":
            live.check_download(service, request.user)
            return Response(status=204)
        file = live.download(service, request.user)
        return self.file(file.parts, file.name, "application/octet-stream")
