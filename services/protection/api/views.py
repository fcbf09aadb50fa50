"""The API endpoints for a service's protection and its backups."""

from __future__ import annotations

from uuid import UUID

from django.utils import timezone
from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.access import get_organization
from anywhere.lib.api.pagination import CursorPages
from anywhere.lib.api.serializers import Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from services.backups.api.serializers import VolumeBackupStatusOut
from services.core import access
from services.core.api.serializers.details import ClusterRefOut
from services.protection import live, overview, selectors


class BackupPathsOut(Out):
    """The paths of the values that control the backups; empty where the package has no such value."""

    enabled = serializers.CharField()
    destination = serializers.CharField()
    schedule = serializers.CharField(allow_blank=True)
    keep = serializers.CharField(allow_blank=True)


class RestoreOut(Out):
    """How to restore: install the same package, version and plan in the same namespace, with these values."""

    values = serializers.DictField()
    time = serializers.CharField(allow_blank=True, help_text="The path of the value for a point in time, if any.")


class BackupsOut(Out):
    """Whether and how a service is backed up. The procedure `backup` takes a backup on demand."""

    state = serializers.ChoiceField(choices=["scheduled", "on_demand", "off"])
    summary = serializers.CharField(allow_blank=True, help_text="What the procedure `backup` does.")
    last_at = serializers.DateTimeField(allow_null=True, help_text="The last backup taken through the portal.")
    paths = BackupPathsOut(allow_null=True)
    destination = serializers.CharField(allow_blank=True, help_text="The binding Secret of the object store.")
    schedule = serializers.CharField(allow_blank=True, help_text="A cron schedule in UTC.")
    keep = serializers.IntegerField(allow_null=True)
    restore = RestoreOut(allow_null=True, help_text="Null when only the procedure `restore` can restore, or nothing.")


class FailoverOut(Out):
    """What happens when a server is lost. `can_scale`: more replicas improve it."""

    state = serializers.ChoiceField(choices=["automatic", "manual", "none"])
    summary = serializers.CharField()
    can_scale = serializers.BooleanField()


class ProtectionOut(Out):
    """How a service is protected. Null stands for what its package does not offer or declare."""

    backups = BackupsOut(allow_null=True)
    volume_backups = VolumeBackupStatusOut()
    failover = FailoverOut(allow_null=True)
    has_volumes = serializers.BooleanField()
    alert_channels = serializers.IntegerField(help_text="How many channels receive its critical alerts.")


class BackupOut(Out):
    """One backup."""

    at = serializers.DateTimeField()
    detail = serializers.CharField(allow_blank=True)


class BackupListOut(Out):
    """Backups, newest first. Unless `is_complete`, they are only those that were taken through the portal."""

    results = BackupOut(many=True)
    is_complete = serializers.BooleanField()
    problem = serializers.CharField(allow_blank=True, help_text="Why the object store could not be asked.")


class BackedUpServiceOut(Out):
    """A service in the list of backups."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    title = serializers.CharField(source="package.title")
    cluster = ClusterRefOut()
    namespace = serializers.CharField()


class DrillOut(Out):
    """The last test restore of each volume, combined: as old as the oldest, and failed if any has."""

    at = serializers.DateTimeField()
    counted = serializers.CharField(allow_blank=True)
    problem = serializers.CharField(allow_blank=True)
    is_verified = serializers.BooleanField(required=False, help_text="A server started on the data and answered.")


class BackupSummaryOut(Out):
    """Whether a service is backed up."""

    service = BackedUpServiceOut()
    state = serializers.ChoiceField(overview.STATES, help_text="own: by its package, to a bound object store.")
    detail = serializers.CharField(allow_blank=True, help_text="What is wrong, or why they cannot be turned on.")
    last_at = serializers.DateTimeField(allow_null=True)
    can_restore = serializers.BooleanField(help_text="The backup storage has a backup of it.")
    is_continuous = serializers.BooleanField(required=False, help_text="Point-in-time recovery is supported.")
    note = serializers.CharField(required=False, allow_blank=True, help_text="What its backups leave out.")
    drill = DrillOut(allow_null=True)


class OrganizationBackups(ApiView):
    """The backups of all services of an organization."""

    is_paged = True
    ordering = ("name", "id")

    @extend_schema(operation_id="backups_overview", responses=page_of(BackupSummaryOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of the services that have volumes or backups, also uninstalled ones, by name."""
        pages, now = CursorPages(), timezone.now()
        found = pages.paginate_queryset(overview.services_with_data(get_organization(request.user, org)), request, self)
        summaries = overview.summaries(found or [], now)
        return pages.get_paginated_response(BackupSummaryOut(summaries, many=True).data)


class ServiceProtection(ApiView):
    """The protection of a service."""

    @extend_schema(operation_id="services_protection", responses=ProtectionOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the state of its backups and failover, and how many channels receive its alerts."""
        return self.show(ProtectionOut, selectors.protection(access.get_service(request.user, id)))


class ServiceBackups(ApiView):
    """The backups of a service."""

    @extend_schema(operation_id="services_backups", responses=BackupListOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return its backups, read live from its object store where the package can list them."""
        return self.show(BackupListOut, live.read_backups(access.get_service(request.user, id)))
