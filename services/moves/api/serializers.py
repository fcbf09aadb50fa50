"""The shapes of the API for moves."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.moves import rules, selectors


class PlanMoveIn(In):
    """The cluster to move to."""

    cluster = serializers.CharField(max_length=63, help_text="Its id or name.")


class MoveIn(PlanMoveIn):
    """The cluster to move to, and the other services that may move too."""

    services = serializers.ListField(
        child=serializers.UUIDField(), required=False, max_length=selectors.MAX_SERVICES, help_text="Ids from the plan."
    )


class MovedServiceOut(Out):
    """A service that moves."""

    id = serializers.UUIDField(source="service.pk")
    name = serializers.CharField(source="service.name")
    namespace = serializers.CharField(source="service.namespace")
    moved_by = serializers.ChoiceField(source="method", choices=list(rules.TITLES))
    bytes = serializers.IntegerField(help_text="The size of its last backup, or else the capacity of its volumes.")
    is_measured = serializers.BooleanField(help_text="False when `bytes` is the capacity.")
    changes_storage_class = serializers.BooleanField(help_text="The cluster lacks its class; it gets the default.")
    notes = serializers.ListField(child=serializers.CharField(), required=False, help_text="What the move would lose.")


class MovePlanOut(Out):
    """What a move would do."""

    services = MovedServiceOut(many=True)
    rebound = serializers.ListField(
        child=serializers.CharField(), help_text="Services that stay: the cluster has one of their name to bind to."
    )
    interruption_seconds = serializers.IntegerField(help_text="An estimate.")
    refusals = serializers.ListField(child=serializers.CharField(), help_text="Empty when it can be requested.")
