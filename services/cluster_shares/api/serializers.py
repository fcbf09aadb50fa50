"""Serializers of shares."""

from __future__ import annotations

from ipaddress import ip_network
from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.clusters.api.serializers import is_name
from anywhere.clusters.models import ClusterShare
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.errors import UserFault
from anywhere.operations.api.serializers import OperationOut
from catalog.access import get_package
from catalog.models import PackageKind
from services.cluster_shares import selectors

POD_SECURITY = ["restricted", "baseline"]
_SIZE = r"^(0|[0-9]{1,6}(\.[0-9]{1,3})?[MGT]i?)$"


def _matching(pattern: str, advice: str, **options: Any) -> serializers.RegexField:
    return serializers.RegexField(pattern, required=False, error_messages={"invalid": advice}, **options)


class ShareQuotaIn(In):
    """The sum of CPU requests, memory limits, volume sizes and NVIDIA GPUs, and the number of services."""

    cpu = _matching(r"^[0-9]{1,6}(\.[0-9]{1,3}|m)?$", "Give cores, such as 2, 0.5 or 500m.")
    memory = _matching(_SIZE, "Give a size with its unit, such as 4Gi or 512Mi.")
    storage = _matching(_SIZE, "Give a size with its unit, such as 20Gi.")
    scratch = _matching(
        r"^[1-9][0-9]{0,3}[MG]i?$", "Give a size with its unit, such as 5Gi.",
        help_text="The ephemeral storage limit of each container; 5Gi by default.",
    )  # fmt: skip
    gpu = serializers.IntegerField(min_value=0, max_value=10_000, required=False)
    services = serializers.IntegerField(min_value=0, max_value=10_000, required=False)


class ShareTermsIn(In):
    """What a guest may use. What is left out stays as it is."""

    quota = ShareQuotaIn(required=False)
    packages = serializers.ListField(
        child=serializers.CharField(max_length=141), max_length=100, required=False, help_text="Empty allows all."
    )
    pod_security = serializers.ChoiceField(POD_SECURITY, required=False)
    domain = _matching(
        r"^(([a-z0-9][a-z0-9-]*\.)+[a-z0-9-]+)?$", "Give a lowercase domain, such as team.example.com.",
        max_length=200, allow_blank=True, help_text="Ingresses may use it and its subdomains. Empty allows none.",
    )  # fmt: skip
    networks = serializers.ListField(
        child=serializers.CharField(max_length=50), max_length=20, required=False,
        help_text="The private networks that pods may reach, in CIDR notation.",
    )  # fmt: skip

    def validate_packages(self, references: list[str]) -> list[str]:
        """Return `provider/name` of each, so that a guest's own package of the same name does not pass."""
        user, organization = self.context["request"].user, self.context["organization"]
        try:
            packages = [get_package(user, reference, organization) for reference in references]
        except UserFault as error:
            raise serializers.ValidationError(error.detail) from error
        if stacks := [package.name for package in packages if package.kind == PackageKind.STACK]:
            raise serializers.ValidationError(f"{stacks[0]} is a stack. Allow the packages of its services.")
        return sorted({package.reference for package in packages})

    def validate_networks(self, networks: list[str]) -> list[str]:
        """Return the networks as Kubernetes takes them."""
        try:
            return [str(ip_network(network)) for network in networks]
        except ValueError as error:
            raise serializers.ValidationError(f"{error}. Give networks such as 10.8.0.0/24.") from error


class OfferClusterIn(ShareTermsIn):
    """An offer. The default quota is 2 cores, 4Gi of memory, 20Gi of storage, no GPU and 5 services."""

    cluster = serializers.CharField(max_length=63, help_text="Name or id.")
    guest = serializers.SlugField(max_length=40, help_text="The slug of an organization.")
    namespace = serializers.CharField(max_length=63, required=False, help_text="A new one; by default as `guest`.")


class AcceptShareIn(In):
    """What the guest calls the cluster; by default the same as the host."""

    name = serializers.CharField(max_length=63, required=False, validators=[is_name])


class EndShareIn(In):
    """The name of the namespace, once the offer was accepted."""

    confirm = serializers.CharField(max_length=63, required=False, allow_blank=True)


class ShareQuotaOut(Out):
    """A quota as it was given."""

    cpu = serializers.CharField()
    memory = serializers.CharField()
    storage = serializers.CharField()
    scratch = serializers.CharField()
    gpu = serializers.IntegerField()
    services = serializers.IntegerField()


class QuotaUseOut(Out):
    """Cores, bytes or pieces."""

    limit = serializers.FloatField()
    used = serializers.FloatField()


class ShareUsageOut(Out):
    """The use of a quota, as last read from the cluster."""

    cpu = QuotaUseOut()
    memory = QuotaUseOut()
    storage = QuotaUseOut()
    gpu = QuotaUseOut()
    services = QuotaUseOut()


class ClusterShareOut(Out):
    """A namespace that one organization, the host, offers to another, the guest."""

    id = serializers.UUIDField()
    host = serializers.CharField(source="host.organization.slug")
    guest = serializers.CharField(allow_null=True, help_text="Null if that organization was deleted.")
    cluster = serializers.CharField(source="host.name", help_text="The host's name of the cluster.")
    namespace = serializers.CharField()
    state = serializers.SerializerMethodField()
    registration = serializers.UUIDField(source="registration_id", allow_null=True, help_text="The guest's cluster.")
    quota = ShareQuotaOut()
    usage = serializers.SerializerMethodField()
    packages = serializers.ListField(child=serializers.CharField())
    pod_security = serializers.ChoiceField(POD_SECURITY)
    domain = serializers.CharField(allow_blank=True)
    networks = serializers.ListField(child=serializers.CharField())
    operation = serializers.SerializerMethodField()

    @extend_schema_field(serializers.ChoiceField(selectors.STATES))
    def get_state(self, share: ClusterShare) -> str:
        """Return its state."""
        return selectors.state_of(share)

    @extend_schema_field(ShareUsageOut)
    def get_usage(self, share: Any) -> Any:
        """Return the use of its quota."""
        return selectors.usage(share, share.services_count)

    @extend_schema_field(OperationOut(allow_null=True))
    def get_operation(self, share: ClusterShare) -> Any:
        """Return its last operation, to the organization that requested it."""
        is_own = share.operation and share.operation.organization == self.context["organization"]
        return OperationOut(share.operation).data if is_own else None
