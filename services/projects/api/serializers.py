"""The shapes of the API for projects."""

from __future__ import annotations

from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from anywhere.operations.api.serializers import OperationLineOut
from services.core.api.serializers.details import PackageRefOut, StackRefOut, package_reference
from services.core.api.serializers.summaries import ClusterNameOut, OperationSummaryOut
from services.core.models import Verdict
from services.projects.actions.requests import MAIN


class EnvironmentClusterIn(In):
    """The cluster of an environment."""

    cluster = serializers.CharField(max_length=63, help_text="Its id or name.")


class EnvironmentIn(EnvironmentClusterIn):
    """A new environment. The services that its place has already belong to it."""

    name = serializers.CharField(max_length=63)
    namespace = serializers.CharField(
        max_length=63, default="", allow_blank=True, help_text="By default PROJECT-NAME; for production, PROJECT."
    )


class ProjectIn(EnvironmentIn):
    """A new project, with the name and the place of its first environment."""

    environment = serializers.CharField(max_length=63, default=MAIN)


class ProjectRefOut(Out):
    """The project of an environment."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class EnvironmentOut(Out):
    """A named place of a project, with the worst health of its services."""

    id = serializers.UUIDField(source="row.pk")
    name = serializers.CharField(source="row.name")
    project = ProjectRefOut(source="row.project")
    cluster = ClusterNameOut(source="row.cluster")
    namespace = serializers.CharField(source="row.namespace")
    is_copy = serializers.BooleanField(source="row.is_copy")
    expires_at = serializers.DateTimeField(source="row.expires_at", allow_null=True, help_text="Set for a preview.")
    operation = OperationLineOut(source="row.operation", allow_null=True, help_text="The last one on all its services.")
    verdict = serializers.ChoiceField(Verdict.choices)
    service_count = serializers.IntegerField()


class EnvironmentServiceOut(Out):
    """A service in the graph of an environment."""

    id = serializers.UUIDField(source="row.pk")
    name = serializers.CharField(source="row.name")
    namespace = serializers.CharField(source="row.namespace")
    package = serializers.SerializerMethodField()
    stack = StackRefOut(source="row.stack", allow_null=True)
    verdict = serializers.ChoiceField(Verdict.choices, source="row.verdict")
    reason = serializers.CharField(source="row.reason", allow_blank=True)
    operation = OperationSummaryOut(source="row.operation", allow_null=True)
    bound_to = serializers.ListField(child=serializers.UUIDField())
    url = serializers.CharField(allow_blank=True, help_text="Empty without a domain.")
    commit = serializers.CharField(allow_blank=True)
    is_app = serializers.BooleanField(help_text="It runs your own code, so it can be promoted.")
    is_outside = serializers.BooleanField(help_text="It is in another namespace, and one of the others is bound to it.")

    @extend_schema_field(PackageRefOut)
    def get_package(self, service: dict[str, Any]) -> dict[str, str]:
        """Return the reference to its package."""
        return package_reference(service["row"].package)


class HeldWorkOut(Out):
    """What an app of a copy does not run until its source's credentials are replaced or accepted."""

    service = serializers.CharField()
    credentials = serializers.ListField(
        child=serializers.CharField(), help_text="Empty when the work is about to start."
    )
    work = serializers.ListField(child=serializers.CharField())


class EnvironmentDetailOut(EnvironmentOut):
    """An environment with its services."""

    services = EnvironmentServiceOut(many=True)
    held = HeldWorkOut(many=True)


class ProjectAppOut(Out):
    """The first app of a project's main environment."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    url = serializers.CharField(allow_blank=True, help_text="Empty without a domain.")
    commit = serializers.CharField(allow_blank=True)
    deployed_at = serializers.DateTimeField(allow_null=True)


class ProjectOut(Out):
    """A project. The first of its environments is the main one."""

    id = serializers.UUIDField(source="project.pk")
    name = serializers.CharField(source="project.name")
    is_sample = serializers.BooleanField(source="project.is_sample")
    environments = EnvironmentOut(many=True)
    app = ProjectAppOut(allow_null=True)


class SuggestedProjectOut(Out):
    """Services without a project that their bindings join. Create it with this name, cluster and namespace."""

    name = serializers.CharField()
    cluster = ClusterNameOut()
    namespace = serializers.CharField()
    services = serializers.ListField(child=serializers.CharField())


class SuggestedProjectsOut(Out):
    """The projects that an organization could have."""

    results = SuggestedProjectOut(many=True)
