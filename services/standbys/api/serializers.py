"""The shapes of the API for standbys."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from anywhere.operations.api.serializers import OperationLineOut
from services.core.rules.apply import carry
from services.standbys import selectors
from services.standbys.models import Stage, Standby

STATES = ["starting", "following", "behind", "unknown", "promoting", "promoted"]


class CreateStandbyIn(In):
    """Where the standby runs. By default it has the name and namespace of its source."""

    cluster = serializers.CharField(max_length=63, help_text="Its id or name.")
    name = serializers.CharField(max_length=53, required=False)
    namespace = serializers.CharField(max_length=63, required=False)


class PromoteStandbyIn(In):
    """How a standby is promoted."""

    source_is_off = serializers.BooleanField(
        default=False,
        help_text="Confirms that the source accepts no writes. Writes that the standby has not received are lost.",
    )


class ReleaseFormerPrimaryIn(In):
    """The confirmation that both services may accept writes."""

    confirm = serializers.CharField(max_length=53, help_text="The name of the service.")


class StandbySideOut(Out):
    """A standby or its source."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    namespace = serializers.CharField()
    cluster = serializers.CharField(source="cluster.name")


class StandbyOut(Out):
    """A standby, the service that it follows or has replaced, and its last measurement."""

    standby = StandbySideOut(source="service")
    primary = StandbySideOut(source="source", help_text="Its source; after the promotion, the former primary.")
    state = serializers.SerializerMethodField()
    lag_seconds = serializers.IntegerField(allow_null=True)
    complete_until = serializers.DateTimeField(allow_null=True, help_text="It has every commit up to this time.")
    measured_at = serializers.DateTimeField(allow_null=True)
    problem = serializers.CharField(allow_blank=True, help_text="Why the lag is not known.")
    can_hand_over = serializers.SerializerMethodField()
    operation = OperationLineOut(allow_null=True)
    notes = serializers.SerializerMethodField()

    @extend_schema_field(serializers.ChoiceField(STATES))
    def get_state(self, standby: Standby) -> str:
        """Return its state."""
        return selectors.state(standby)

    def get_notes(self, standby: Standby) -> list[str]:
        """Return what does not survive a promotion."""
        return carry.notes(standby.source.version.definition, "promotion")

    def get_can_hand_over(self, standby: Standby) -> bool:
        """Return whether it can be promoted without the confirmation that its source is off."""
        return standby.stage == Stage.PROMOTING or selectors.can_hand_over(standby.source)


class StandbysOut(Out):
    """The pairs in which a service is the source or the standby."""

    is_offered = serializers.BooleanField(help_text="Whether its package has standbys.")
    refusal = serializers.CharField(allow_blank=True, help_text="Why it cannot get a standby now; empty when it can.")
    results = StandbyOut(many=True)
