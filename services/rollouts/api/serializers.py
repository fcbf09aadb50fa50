"""Serializers for rollouts and for a service's update settings."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.clock_fields import HoursIn
from anywhere.lib.api.serializers import In, Out
from services.policies.api.serializers import PolicyOut
from services.rollouts import models, selectors
from services.rollouts.models import OfferState, Rollout, RolloutState, StopReason
from services.rollouts.rules.levels import MINOR, PATCH, ROLLOUTS
from services.rollouts.rules.windows import DAYS

STAGES, WATCH_MINUTES, MAX_FAILURES = [5, 25, 100], 30, 3
MAX_STAGES, MAX_WATCH_MINUTES, MOST_FAILURES = 10, 14 * 24 * 60, 1000
LEVELS, MAX_UPDATE_WATCH_MINUTES = [ROLLOUTS, PATCH, MINOR], 24 * 60


class StartRolloutIn(In):
    """A version to roll out, with its stages, watch time and failure limit."""

    package = serializers.CharField(max_length=141, help_text="Its name, or `provider/name`.")
    version = serializers.CharField(max_length=60)
    stages = serializers.ListField(
        child=serializers.IntegerField(min_value=1, max_value=100),
        default=lambda: list(STAGES), min_length=1, max_length=MAX_STAGES,
        help_text="Percentages of the services on an older version; increasing, and ending with 100.",
    )  # fmt: skip
    watch_minutes = serializers.IntegerField(
        default=WATCH_MINUTES, min_value=1, max_value=MAX_WATCH_MINUTES,
        help_text="How long each service is watched after its upgrade; also the minimum duration of a stage.",
    )  # fmt: skip
    max_failures = serializers.IntegerField(
        default=MAX_FAILURES, min_value=1, max_value=MOST_FAILURES,
        help_text="The rollout stops at this many failures. Concurrent upgrades are limited to the failures remaining.",
    )  # fmt: skip
    broken_first = serializers.BooleanField(
        default=False, help_text="Failed and degraded services join the first stage, and are upgraded before the rest."
    )

    def validate_stages(self, value: list[int]) -> list[int]:
        """Return the percentages if they are strictly increasing and end with 100."""
        if value != sorted(set(value)) or value[-1] != 100:
            raise serializers.ValidationError("Specify increasing percentages that end with 100, such as 5, 25, 100.")
        return value


class RolloutServicesOut(Out):
    """The number of services in each state."""

    def get_fields(self) -> Any:
        """Return one number for each state."""
        return {state.value: serializers.IntegerField() for state in OfferState}


class RolloutCauseOut(Out):
    """A reason why upgrades failed, or were refused before any change, as predefined text."""

    state = serializers.ChoiceField(choices=["failed", "refused"])
    cause_code = serializers.CharField()
    title = serializers.CharField()
    count = serializers.IntegerField()


class RolloutOut(Out):
    """A rollout as its provider sees it: counts and causes, without identifying any service."""

    id = serializers.UUIDField()
    package = serializers.CharField(source="package.name")
    title = serializers.CharField(source="package.title")
    version = serializers.CharField(source="version.version")
    state = serializers.ChoiceField(choices=RolloutState.choices)
    stop_reason = serializers.ChoiceField(choices=[*StopReason.choices, ("", "")], allow_blank=True)
    stages = serializers.ListField(child=serializers.IntegerField())
    stage = serializers.IntegerField(help_text="The index of the current stage in `stages`, from 0.")
    stage_since = serializers.DateTimeField()
    watch_minutes = serializers.SerializerMethodField()
    max_failures = serializers.IntegerField()
    broken_first = serializers.BooleanField()
    is_catching_up = serializers.BooleanField(help_text="It is done, and still upgrades the services that it skipped.")
    started_by = serializers.CharField(source="started_by.email", default=None, allow_null=True)
    created_at = serializers.DateTimeField()
    ended_at = serializers.DateTimeField(allow_null=True)
    total = serializers.SerializerMethodField()
    services = serializers.SerializerMethodField()
    causes = serializers.SerializerMethodField()

    def _tally(self, row: Rollout) -> selectors.Tally:
        """Return the rollout's tally: prefetched by the list view if available, else queried now."""
        known: Mapping[Any, selectors.Tally] | None = self.context.get("tallies")
        return selectors.tally(row) if known is None else known.get(row.pk, selectors.Tally())

    def get_watch_minutes(self, row: Rollout) -> int:
        """Return the watch time in minutes."""
        return row.watch_seconds // 60

    def get_total(self, row: Rollout) -> int:
        """Return how many services the last stage reaches."""
        known: Mapping[Any, int] = self.context.get("reach") or {}
        return known[row.pk] if row.pk in known else selectors.count_eligible_services(row, self._tally(row))

    @extend_schema_field(RolloutServicesOut)
    def get_services(self, row: Rollout) -> dict[str, int]:
        """Return how many services are in which state."""
        return self._tally(row).states

    @extend_schema_field(RolloutCauseOut(many=True))
    def get_causes(self, row: Rollout) -> list[dict[str, Any]]:
        """Return the causes, most frequent first."""
        return self._tally(row).causes


class UpdateWindowIn(HoursIn):
    """The hours of the week in which updates may be installed."""

    def get_fields(self) -> Any:
        """Return the fields; a window that spans midnight belongs to the day on which it begins."""
        days = serializers.ListField(child=serializers.ChoiceField(choices=DAYS), min_length=1, max_length=len(DAYS))
        return {"days": days, **super().get_fields()}


class ChooseUpdatesIn(In):
    """Whether updates are installed automatically, and when."""

    automatic = serializers.BooleanField()
    window = UpdateWindowIn(default=None, allow_null=True)
    level = serializers.ChoiceField(
        choices=LEVELS, required=False,
        help_text="`rollouts`: any version that the provider rolls out. `patch`, `minor`: the newest such version of "
        "the package and of its server. When left out it stays as it is; at first it is `rollouts`.",
    )  # fmt: skip
    watch_minutes = serializers.IntegerField(
        required=False, min_value=1, max_value=MAX_UPDATE_WATCH_MINUTES,
        help_text="How long a patch or minor update is watched. When left out it stays as it is.",
    )  # fmt: skip


class UpdatePolicyIn(In):
    """The spec of an update policy."""

    level = serializers.ChoiceField(choices=[PATCH, MINOR])
    window = UpdateWindowIn(default=None, allow_null=True)
    watch_minutes = serializers.IntegerField(
        default=models.WATCH_MINUTES, min_value=1, max_value=MAX_UPDATE_WATCH_MINUTES
    )


class UpdateWindowOut(Out):
    """The hours of the week in which updates may be installed."""

    def get_fields(self) -> Any:
        """Return the fields; "from" is a Python keyword, so they are added here."""
        text = {name: serializers.CharField() for name in ("from", "to", "time_zone")}
        return {"days": serializers.ListField(child=serializers.ChoiceField(choices=DAYS)), **text}


class LastOfferOut(Out):
    """The outcome of the latest version that a rollout offered to the service, or that its policy installed."""

    version = serializers.CharField()
    of_server = serializers.BooleanField(help_text="Whether it is a version of the server, not of the package.")
    is_temporary = serializers.BooleanField(help_text="Whether the cause of its failure lets the policy retry it.")
    state = serializers.ChoiceField(choices=OfferState.choices)
    automatic = serializers.BooleanField()
    cause = serializers.CharField(allow_blank=True)
    operation = serializers.UUIDField(allow_null=True)
    rollback = serializers.UUIDField(allow_null=True, help_text="The operation of the automatic rollback.")
    revision = serializers.IntegerField(allow_null=True, help_text="The revision to roll back to, when it failed.")


class ManagedUpdatesOut(Out):
    """How the provider that manages the service installs its rollouts, unless the service has its own setting."""

    provider = serializers.CharField()
    window = UpdateWindowOut(allow_null=True)
    needs_approval = serializers.BooleanField(help_text="Rollouts skip it, as its changes require approval.")


class UpdatesOut(Out):
    """How the service gets its updates."""

    automatic = serializers.BooleanField()
    level = serializers.ChoiceField(choices=LEVELS, allow_null=True)
    window = UpdateWindowOut(allow_null=True)
    watch_minutes = serializers.IntegerField()
    backup = serializers.CharField(
        allow_blank=True, help_text="What the backup before a patch or minor update does; empty when none is taken."
    )
    policy = PolicyOut(allow_null=True, help_text="Of the levels `patch` and `minor`, with its last and next action.")
    allowed_by = serializers.CharField(allow_null=True)
    problem = serializers.CharField(
        allow_blank=True, help_text="Why automatic updates are not installed although they are allowed."
    )
    managed = ManagedUpdatesOut(allow_null=True)
    last = LastOfferOut(allow_null=True)
