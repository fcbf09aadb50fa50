"""Serializers for what a running service has: events, objects, procedures and nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from rest_framework import serializers

from anywhere.lib.api.serializers import Out
from services.core.models import Verdict


class ServiceEventOut(Out):
    """An event of a service."""

    at = serializers.DateTimeField()
    kind = serializers.ChoiceField(choices=["cluster", "health", "operation"])
    level = serializers.CharField()
    reason = serializers.CharField(allow_blank=True)
    object = serializers.CharField(allow_blank=True)
    message = serializers.CharField(allow_blank=True)
    count = serializers.IntegerField()


class ServiceEventsOut(Out):
    """What happened to a service, newest first."""

    results = ServiceEventOut(many=True)


class ObservedPodOut(Out):
    """A pod; `reason` and `message` are empty while it is healthy."""

    name = serializers.CharField()
    phase = serializers.CharField(allow_blank=True)
    ready = serializers.BooleanField()
    node = serializers.CharField(allow_blank=True)
    zone = serializers.CharField(allow_blank=True)
    restarts = serializers.IntegerField()
    reason = serializers.CharField(allow_blank=True)
    message = serializers.CharField(allow_blank=True)
    started_at = serializers.DateTimeField(allow_null=True)


class ObservedWorkloadOut(Out):
    """A workload with its pods; the pods of no workload are listed under an empty name."""

    kind = serializers.CharField()
    name = serializers.CharField(allow_blank=True)
    component = serializers.CharField(allow_blank=True)
    title = serializers.CharField(allow_blank=True)
    ready = serializers.IntegerField()
    desired = serializers.IntegerField()
    verdict = serializers.ChoiceField(choices=Verdict.choices)
    reason = serializers.CharField(allow_blank=True)
    pods = ObservedPodOut(many=True)


class ObservedClaimOut(Out):
    """A volume claim."""

    name = serializers.CharField()
    phase = serializers.CharField()
    size = serializers.CharField(allow_blank=True)
    storage_class = serializers.CharField(allow_blank=True)


class ObservedObjectOut(Out):
    """An object that is neither a workload nor a claim."""

    kind = serializers.CharField()
    name = serializers.CharField()


class ObjectsOut(Out):
    """The workloads, pods and volumes of a service as last observed."""

    observed_at = serializers.DateTimeField(allow_null=True)
    workloads = ObservedWorkloadOut(many=True)
    claims = ObservedClaimOut(many=True)
    others = ObservedObjectOut(many=True)


class ProcedureOut(Out):
    """A procedure, such as a backup; `danger` describes its risk, which the user is asked to confirm first."""

    name = serializers.CharField()
    title = serializers.CharField()
    summary = serializers.CharField()
    danger = serializers.CharField(allow_blank=True)


class SwitchedOffOut(Out):
    """Something that the package offers only with other values."""

    name = serializers.CharField()
    settings = serializers.ListField(child=serializers.CharField(), help_text="What switches it on, as path=value.")
    is_for_bound_store = serializers.BooleanField(
        required=False, help_text="It is for backups to a bound object store. The portal's backups do not need it."
    )

    @staticmethod
    def rows(found: Mapping[str, list[str]], of_bound_store: Sequence[str]) -> list[dict[str, Any]]:
        """Return the rows for settings by name."""
        return [
            {"name": name, "settings": settings, "is_for_bound_store": name in of_bound_store}
            for name, settings in found.items()
        ]


class ProceduresOut(Out):
    """The procedures that can be run on a service."""

    results = ProcedureOut(many=True)
    switched_off = SwitchedOffOut(many=True)


class LagOut(Out):
    """The replication lag of a pod."""

    value = serializers.FloatField()
    unit = serializers.ChoiceField(choices=["bytes", "seconds", "records", "partitions"])


class ServiceNodeOut(Out):
    """A pod of a service with the role and lag it reports; `problem` says why it reports none."""

    name = serializers.CharField()
    component = serializers.CharField()
    title = serializers.CharField()
    ready = serializers.BooleanField()
    node = serializers.CharField(allow_blank=True)
    zone = serializers.CharField(allow_blank=True)
    role = serializers.CharField(allow_null=True)
    lag = LagOut(allow_null=True)
    problem = serializers.CharField(allow_blank=True)


class ServiceNodesOut(Out):
    """The pods of a service; empty when its package does not describe them."""

    results = ServiceNodeOut(many=True)
