"""Serializers for the overviews of an organization and of a provider."""

from __future__ import annotations

from typing import Any

from rest_framework import serializers

from anywhere.lib.api.serializers import Out
from anywhere.operations.api.serializers import OperationOut
from catalog.models import Listing
from services.core.models import Verdict


class OpenAlertsOut(Out):
    """How many alerts are open."""

    critical = serializers.IntegerField()
    warning = serializers.IntegerField()


class HealthCountsOut(Out):
    """The number of services for every health status."""

    def get_fields(self) -> Any:
        """Return one field for each verdict."""
        return {verdict: serializers.IntegerField() for verdict in Verdict.values}


class AttentionSubjectOut(Out):
    """The service, stack or cluster that an item is about."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class AttentionOperationOut(Out):
    """The operation that failed."""

    id = serializers.UUIDField()
    kind = serializers.CharField()


class AttentionActionOut(Out):
    """The page that helps with an item."""

    label = serializers.CharField()  # type: ignore[assignment]
    href = serializers.CharField()


class AttentionOut(Out):
    """An item that needs attention."""

    kind = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField(allow_blank=True)
    since = serializers.DateTimeField(allow_null=True)
    action = AttentionActionOut()
    service = AttentionSubjectOut(required=False)
    stack = AttentionSubjectOut(required=False)
    cluster = AttentionSubjectOut(required=False)
    operation = AttentionOperationOut(required=False)
    affected = AttentionSubjectOut(many=True, required=False, help_text="Unhealthy services that depend on it.")
    environment = serializers.CharField(required=False, help_text="That of its service, as PROJECT/ENVIRONMENT.")
    key = serializers.CharField(required=False, help_text="Only an item that can be dismissed has one.")


class OverviewOut(Out):
    """The home page: items that need attention, service and alert counts, and recent operations."""

    needs_attention = AttentionOut(many=True)
    counts = HealthCountsOut()
    open_alerts = OpenAlertsOut()
    waiting = AttentionOut(
        many=True, required=False, help_text="The pending approvals of requests and of model versions."
    )
    recent = OperationOut(many=True)


class PackageTitleOut(Out):
    """The name and the title of a package."""

    name = serializers.CharField()
    title = serializers.CharField()


class VersionInstallsOut(Out):
    """The installs of a version, and their health."""

    version = serializers.CharField()
    installs = serializers.IntegerField()
    health = HealthCountsOut()


class FailureCauseOut(Out):
    """A cause of failed operations: `count` in the last 30 days, `before` in the 30 days before them."""

    cause_code = serializers.CharField()
    title = serializers.CharField()
    last_at = serializers.DateTimeField()
    count = serializers.IntegerField()
    before = serializers.IntegerField()
    examples = serializers.ListField(child=serializers.UUIDField())


class ProviderPackageOut(Out):
    """A package as its provider sees it."""

    package = PackageTitleOut()
    listing = serializers.ChoiceField(choices=Listing.choices)
    message = serializers.CharField(help_text="Why an administrator of the portal does not list it for everybody.")
    installs = serializers.IntegerField()
    versions = VersionInstallsOut(many=True)
    failed_operations = FailureCauseOut(many=True)
