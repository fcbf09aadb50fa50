"""API serializers for installed stacks."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.utils import timezone
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from anywhere.operations.api.serializers import OperationOut
from anywhere.operations.models import State
from catalog.api.serializers import PackageReferenceField
from catalog.rules.definition import is_application
from catalog.rules.stack import bound_members, install_order
from services.core.api.serializers.changes import SIZES
from services.core.api.serializers.details import (
    ClusterRefOut,
    ManagedByOut,
    PackageRefOut,
    ScalingOut,
    package_reference,
)
from services.core.api.values import ValuesField
from services.core.models import Service, ServiceState, Stack, StackState, Verdict
from services.core.rules import undo
from services.core.rules.stacks import worst
from services.core.rules.values import sizes
from services.core.selectors import service_details


class StackOperationOut(Out):
    """A summary of a member's latest operation."""

    id = serializers.UUIDField()
    kind = serializers.CharField()
    state = serializers.ChoiceField(choices=State.choices)


class StackMemberOut(Out):
    """One service of a stack; `state` is planned until all members pass preflight."""

    member = serializers.CharField()
    title = serializers.CharField()
    id = serializers.UUIDField()
    name = serializers.CharField()
    package = PackageRefOut()
    plan = serializers.CharField()
    state = serializers.ChoiceField(choices=ServiceState.choices)
    verdict = serializers.ChoiceField(choices=Verdict.choices)
    reason = serializers.CharField(allow_blank=True)
    bound_to = serializers.ListField(child=serializers.CharField())
    is_application = serializers.BooleanField(help_text="Whether it is the application that the stack installs.")
    operation = StackOperationOut(allow_null=True)
    scaling = ScalingOut(many=True)


class StackHealthOut(Out):
    """The health of a stack: the worst status among its services, and which service has it."""

    verdict = serializers.ChoiceField(choices=Verdict.choices)
    reason = serializers.CharField(allow_blank=True)


class StackOut(Out):
    """An installed stack and its services."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    organization = serializers.CharField(source="organization.slug")
    cluster = ClusterRefOut()
    namespace = serializers.CharField()
    package = serializers.SerializerMethodField()
    version = serializers.CharField(source="version.version")
    plan = serializers.CharField()
    generation = serializers.IntegerField(read_only=True, help_text="Send it as If-Match with the next change.")
    state = serializers.ChoiceField(choices=StackState.choices)
    operation = OperationOut(allow_null=True)
    health = serializers.SerializerMethodField()
    members = serializers.SerializerMethodField()
    managed_by = ManagedByOut(allow_null=True, required=False)
    restorable_until = serializers.SerializerMethodField()
    created_at = serializers.DateTimeField()
    created_by = serializers.EmailField(source="requested_by.email", default=None, allow_null=True)

    def get_restorable_until(self, stack: Stack) -> datetime | None:
        """Return the time until which its uninstalled services can be restored; null when none can."""
        now, members = timezone.now(), stack.services.all()
        ends = [undo.restorable_until(one.restorable_until, one.state, stack.cluster.state, now) for one in members]
        return min(filter(None, ends), default=None)

    @extend_schema_field(PackageRefOut)
    def get_package(self, stack: Stack) -> dict[str, str]:
        """Return the reference to the stack's package in the catalogue."""
        return package_reference(stack.package)

    @extend_schema_field(StackHealthOut)
    def get_health(self, stack: Stack) -> dict[str, str]:
        """Return the worst verdict among the stack's present services."""
        present = [s for s in stack.services.all() if s.state == ServiceState.PRESENT]
        verdict, reason = worst([(s.name, s.verdict, s.reason) for s in present])
        return {"verdict": verdict, "reason": reason}

    @extend_schema_field(StackMemberOut(many=True))
    def get_members(self, stack: Stack) -> Any:
        """Return the services in the order they are installed."""
        services = {service.member: service for service in stack.services.all()}
        definition = [m for m in install_order(stack.version.definition["members"]) if m["name"] in services]
        rows = [_member(m, services[m["name"]], [n for n in bound_members(m) if n in services]) for m in definition]
        return StackMemberOut(rows, many=True).data


def _member(definition: Any, service: Service, bound_to: list[str]) -> dict[str, Any]:
    return {
        "member": service.member, "title": definition["title"], "id": service.pk, "name": service.name,
        "package": package_reference(service.package), "plan": service.plan, "state": service.state,
        "verdict": service.verdict, "reason": service.reason, "bound_to": bound_to, "operation": service.operation,
        "scaling": service_details.scaling(service), "is_application": is_application(service.version.definition),
    }  # fmt: skip


class StackIn(In):
    """An install of a stack. `values` are by member: {"kafka": {"persistence": {"size": "20Gi"}}}."""

    stack = PackageReferenceField()
    version = serializers.CharField(required=False, max_length=60)
    plan = serializers.CharField(required=False, allow_blank=True, max_length=40)
    name = serializers.CharField(max_length=63)
    cluster = serializers.CharField(max_length=63)
    namespace = serializers.CharField(required=False, allow_blank=True, max_length=63)
    values = ValuesField(required=False)
    without = serializers.ListField(child=serializers.CharField(max_length=20), required=False, max_length=12)
    managed = serializers.BooleanField(
        required=False,
        help_text="Let the provider manage the members, as `consent` in the package's `management/` says.",
    )


class StackPatchIn(In):
    """A change of a stack. `values` are merge patches by member, `replicas` numbers by member: {"kafka": 5}."""

    plan = serializers.CharField(required=False, max_length=40)
    sizes = serializers.ChoiceField(choices=[sizes.KEEP, sizes.PLAN], default=sizes.KEEP, help_text=SIZES)
    values = serializers.DictField(child=serializers.DictField(), required=False)
    replicas = serializers.DictField(child=serializers.IntegerField(min_value=0, max_value=1000), required=False)


class StackUninstallIn(In):
    """Whether to delete the data of all services too; if so, `confirm` must be the stack's name."""

    delete_data = serializers.BooleanField(required=False, default=False)
    delete_data_later = serializers.BooleanField(
        required=False, help_text="Retain the data for 14 days, then delete it."
    )
    confirm = serializers.CharField(required=False, allow_blank=True, default="", max_length=63)
