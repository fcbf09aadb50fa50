"""Serializers for one service with all its details."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import Out
from anywhere.operations.api.serializers import OperationOut
from catalog import references
from catalog.models import Package, VersionState
from catalog.rules.definition import is_job
from catalog.rules.values import find, holds
from services.core.models import Service, ServiceState, Verdict
from services.core.selectors import effective_values, service_details


class ClusterRefOut(Out):
    """A reference to a cluster."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    is_practice = serializers.BooleanField()
    reachable = serializers.BooleanField(allow_null=True, required=False)


class PackageRefOut(Out):
    """A reference to a package."""

    name = serializers.CharField()
    provider = serializers.CharField(help_text="The first part of the package reference provider/name.")
    title = serializers.CharField()
    icon_url = serializers.CharField()


class ServicePackageOut(PackageRefOut):
    """The package of a service, with its provider."""

    provider_name = serializers.CharField()


def package_reference(package: Package) -> dict[str, str]:
    """Return the reference to a package that API responses use."""
    return references.short(package.provider.slug, package.name, package.title)


class DesiredOut(Out):
    """The desired state of a service."""

    version = serializers.CharField()
    plan = serializers.CharField()
    generation = serializers.IntegerField()
    replicas = serializers.DictField(child=serializers.IntegerField())
    suspended = serializers.BooleanField(required=False, help_text="True from Suspend until it is resumed.")


class HealthOut(Out):
    """The health status."""

    verdict = serializers.ChoiceField(choices=Verdict.choices)
    reason = serializers.CharField(allow_blank=True)
    code = serializers.CharField(allow_blank=True)
    since = serializers.DateTimeField(allow_null=True)
    observed_at = serializers.DateTimeField(allow_null=True)
    stale = serializers.BooleanField()


class AvailabilityOut(Out):
    """How much of the last days a service was up. Time in which it was suspended or not observed does not count."""

    days = serializers.IntegerField()
    percent = serializers.FloatField(allow_null=True, help_text="Of the observed time; null when there is none.")
    observed_seconds = serializers.IntegerField()
    down_seconds = serializers.IntegerField()


class ScalingOut(Out):
    """How one component may be scaled. `in` and `out` are free or refused."""

    component = serializers.CharField()
    title = serializers.CharField()
    replicas = serializers.IntegerField()
    minimum = serializers.IntegerField()
    maximum = serializers.IntegerField(allow_null=True)
    allowed = serializers.ListField(child=serializers.IntegerField(), allow_null=True)
    out = serializers.CharField()
    reason = serializers.CharField(allow_blank=True)

    def get_fields(self) -> dict[str, Any]:
        """Return the fields; "in" is a Python keyword, so it is added here."""
        return {**super().get_fields(), "in": serializers.CharField()}


class UpdateOut(Out):
    """A newer version."""

    version = serializers.CharField()


class CostOut(Out):
    """A resource request of a service: `each` is the amount of `unit`, requested `times` times."""

    unit = serializers.ChoiceField(choices=["cpu", "memory", "disk", "gpu"])
    each = serializers.CharField()
    times = serializers.IntegerField()


class KeptClaimOut(Out):
    """A retained volume."""

    name = serializers.CharField()
    size = serializers.CharField(allow_null=True)
    storage_class = serializers.CharField(allow_null=True)


class StackRefOut(Out):
    """The stack that a service is a part of."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class ManagedByOut(Out):
    """The file that was last applied to a service or a stack."""

    name = serializers.CharField(allow_blank=True, help_text="Of its set; empty without one.")
    file = serializers.CharField()


class BoundServiceOut(Out):
    """A service at the other end of a binding."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    title = serializers.CharField(source="package.title")
    verdict = serializers.ChoiceField(choices=Verdict.choices)


class ServiceOut(Out):
    """An installed service: its desired state, latest operation and health."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    organization = serializers.CharField(source="organization.slug")
    cluster = serializers.SerializerMethodField()
    namespace = serializers.CharField()
    package = serializers.SerializerMethodField()
    version = serializers.CharField(source="version.version")
    version_state = serializers.ChoiceField(choices=VersionState.choices, source="version.state")
    version_reason = serializers.CharField(
        source="version.state_reason", help_text="Why its provider deprecated or withdrew the version."
    )
    successor = serializers.CharField(
        source="version.successor", help_text="The replacement that its provider recommends: a version or a package."
    )
    channel = serializers.CharField(
        source="channel.name", default=None, allow_null=True, help_text="The release channel that the service follows."
    )
    server_version = serializers.SerializerMethodField()
    plan = serializers.CharField()
    desired = serializers.SerializerMethodField()
    operation = OperationOut(allow_null=True)
    health = serializers.SerializerMethodField()
    availability = serializers.SerializerMethodField()
    scaling = serializers.SerializerMethodField()
    costs = serializers.SerializerMethodField()
    labels = serializers.DictField(child=serializers.CharField())
    update = serializers.SerializerMethodField()  # type: ignore[assignment]
    state = serializers.ChoiceField(choices=ServiceState.choices)
    installed = serializers.BooleanField(source="is_installed")
    is_standby = serializers.SerializerMethodField()
    has_variables = serializers.SerializerMethodField()
    has_scheduled_commands = serializers.SerializerMethodField()
    has_runs = serializers.SerializerMethodField()
    is_job = serializers.SerializerMethodField()
    has_model_versions = serializers.SerializerMethodField()
    has_access = serializers.SerializerMethodField()
    data_kept = KeptClaimOut(many=True)
    deletion_protection = serializers.BooleanField(required=False)
    restorable_until = serializers.SerializerMethodField()
    has_deployments = serializers.SerializerMethodField()
    delete_data_at = serializers.DateTimeField(allow_null=True, help_text="When its retained data is deleted.")
    stack = StackRefOut(allow_null=True)
    managed_by = ManagedByOut(source="describing_set", allow_null=True, required=False)
    bound_to = serializers.SerializerMethodField()
    bound_by = serializers.SerializerMethodField()
    created_at = serializers.DateTimeField()
    created_by = serializers.SerializerMethodField()

    @extend_schema_field(ClusterRefOut)
    def get_cluster(self, service: Service) -> dict[str, Any]:
        """Return the cluster's reference."""
        cluster = service.cluster
        return {
            "id": cluster.pk, "name": cluster.name, "is_practice": cluster.is_practice, "reachable": cluster.reachable
        }  # fmt: skip

    @extend_schema_field(ServicePackageOut)
    def get_package(self, service: Service) -> dict[str, Any]:
        """Return the package's reference."""
        return package_reference(service.package) | {"provider_name": service.package.provider.name}

    def get_server_version(self, service: Service) -> str:
        """Return the version of the server itself; `version` is that of its package. Empty when it is not known."""
        return effective_values.server_version(service.version, service.plan, service.values)

    def get_has_model_versions(self, service: Service) -> bool:
        """Return whether it serves versions of a model."""
        return "promotion" in service.version.definition

    def get_has_access(self, service: Service) -> bool:
        """Return whether it has users, or lists its databases, topics, buckets or keyspaces."""
        definition = service.version.definition
        return "users" in definition or any(one["name"] == "databases" for one in definition.get("reports", ()))

    def get_is_standby(self, service: Service) -> bool:
        """Return whether it is a read-only standby of another service."""
        return effective_values.is_standby(service)

    def get_has_scheduled_commands(self, service: Service) -> bool:
        """Return whether it is an app with at least one scheduled command."""
        path = (service.version.definition.get("runs") or {}).get("commands")
        return bool(path and find(service.values, path))

    def get_has_variables(self, service: Service) -> bool:
        """Return whether it runs its user's own program, whose variables are the values `env` and `secrets`."""
        return service_details.has_variables(service)

    def get_has_runs(self, service: Service) -> bool:
        """Return whether it has a run history: it is a job, or can have scheduled commands."""
        return "runs" in service.version.definition

    def get_is_job(self, service: Service) -> bool:
        """Return whether it does nothing but its runs."""
        return is_job(service.version.definition)

    def get_restorable_until(self, service: Service) -> datetime | None:
        """Return the time until which its uninstall can be undone; null when it cannot."""
        return service_details.restorable_until(service)

    def get_has_deployments(self, service: Service) -> bool:
        """Return whether it is built from source."""
        build = service.version.definition.get("build")
        has_source = any(find(service.values, f"source.{path}") for path in ("git.url", "upload", "files"))
        return build is not None and has_source and holds(build, effective_values.merged_values(service))

    @extend_schema_field(DesiredOut)
    def get_desired(self, service: Service) -> dict[str, Any]:
        """Return the desired state."""
        replicas = {row["component"]: row["replicas"] for row in service_details.scaling(service)}
        return {
            "version": service.version.version, "plan": service.plan, "generation": service.generation,
            "replicas": replicas, "suspended": bool(service.suspension),
        }  # fmt: skip

    @extend_schema_field(HealthOut)
    def get_health(self, service: Service) -> dict[str, Any]:
        """Return the observed health; it is stale when the service has not been observed recently."""
        return {
            "verdict": service.verdict, "reason": service.reason, "code": service.health_code,
            "since": service.health_since, "observed_at": service.observed_at,
            "stale": service_details.is_stale(service),
        }  # fmt: skip

    @extend_schema_field(AvailabilityOut(allow_null=True))
    def get_availability(self, service: Service) -> Any:
        """Return the availability over 30 days; only in the detail response."""
        measured = self.context.get("availability")
        return measured and AvailabilityOut(measured).data

    @extend_schema_field(ScalingOut(many=True))
    def get_scaling(self, service: Service) -> list[dict[str, Any]]:
        """Return how the service may be scaled."""
        return service_details.scaling(service)

    @extend_schema_field(BoundServiceOut(many=True, allow_null=True))
    def get_bound_to(self, service: Service) -> Any:
        """Return the services whose address and credentials this service uses; only in the detail response."""
        return self._bound("bound_to")

    @extend_schema_field(BoundServiceOut(many=True, allow_null=True))
    def get_bound_by(self, service: Service) -> Any:
        """Return the services that use this service's address and credentials; only in the detail response."""
        return self._bound("bound_by")

    def _bound(self, side: str) -> Any:
        rows = self.context.get(side)
        return None if rows is None else BoundServiceOut(rows, many=True).data

    @extend_schema_field(CostOut(many=True))
    def get_costs(self, service: Service) -> list[dict[str, Any]]:
        """Return the service's resource requests, as its package calculates them."""
        return service_details.costs(service)

    @extend_schema_field(UpdateOut(allow_null=True))
    def get_update(self, service: Service) -> dict[str, str] | None:
        """Return the newer version, when there is one."""
        newer = service_details.newest_version(service)
        return {"version": newer.version} if newer else None

    @extend_schema_field(serializers.EmailField(allow_null=True))
    def get_created_by(self, service: Service) -> str | None:
        """Return the e-mail address of the user who requested the service."""
        return service.requested_by.email if service.requested_by else None
