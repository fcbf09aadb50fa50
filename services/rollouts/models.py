"""Rollouts, in which a publisher offers a version to a share of the services, and automatic updates."""

from __future__ import annotations

from django.db import models
from django.db.models import Q

from anywhere.lib.inheritance import NOT_INHERITED, TAKEOVERS, Inheritance
from anywhere.lib.models import Row
from anywhere.operations.models import Operation
from catalog.models import Package, Version
from services.core.models import Service

POLICY_KIND = "updates"
WATCH_MINUTES = 15  # the default of an update policy


class RolloutState(models.TextChoices):
    """The state of a rollout. It begins upgrades while it is running, and once it is done for those that it skipped."""

    RUNNING = "running"
    PAUSED = "paused"
    STOPPED = "stopped"  # nobody is offered the version any more
    DONE = "done"  # everybody is offered it


class StopReason(models.TextChoices):
    """Why a rollout was stopped, or why one that is done no longer catches up."""

    FAILURES = "failures"
    PERSON = "person"
    WITHDRAWN = "withdrawn"  # the version is not listed any more


ACTIVE = (RolloutState.RUNNING, RolloutState.PAUSED)


class Rollout(Row):
    """The staged release of one version to a growing share of the services that have an older version."""

    package = models.ForeignKey(Package, on_delete=models.CASCADE, related_name="rollouts")
    version = models.ForeignKey(Version, on_delete=models.CASCADE, related_name="rollouts")
    started_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    stages = models.JSONField()  # [5, 25, 100]: percent of the services
    stage = models.PositiveSmallIntegerField(default=0)
    stage_since = models.DateTimeField()
    watch_seconds = models.PositiveIntegerField()
    max_failures = models.PositiveSmallIntegerField()
    state = models.CharField(max_length=10, choices=RolloutState.choices, default=RolloutState.RUNNING)
    stop_reason = models.CharField(max_length=10, choices=StopReason.choices, blank=True)
    ended_at = models.DateTimeField(null=True, blank=True)
    total = models.PositiveIntegerField(null=True, blank=True)  # number of targeted services, set when it ends
    broken_first = models.BooleanField(default=False, db_default=False)
    is_catching_up = models.BooleanField(default=False, db_default=False)  # it is done, and has skipped services

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["package"], condition=Q(state__in=[s.value for s in ACTIVE]), name="rollout_one_a_package"
            )
        ]
        indexes = [models.Index(fields=["package", "-created_at"])]

    def __str__(self) -> str:
        return str(self.version_id)

    @property
    def percent(self) -> int:
        """Return the percentage of services that the current stage covers."""
        return int(self.stages[self.stage])

    @property
    def is_last_stage(self) -> bool:
        """Return whether no stage follows."""
        return self.stage >= len(self.stages) - 1


class OfferState(models.TextChoices):
    """The state of a service in a rollout; from `upgrading` on, the states are those of `rules.outcomes`."""

    OFFERED = "offered"
    REFUSED = "refused"  # the package or the values do not allow the upgrade; nothing was touched
    UPGRADING = "upgrading"
    WATCHED = "watched"
    WORKS = "works"
    FAILED = "failed"
    LEFT = "left"


WAITING = (OfferState.OFFERED, OfferState.REFUSED)
UNDER_WAY = (OfferState.UPGRADING, OfferState.WATCHED)


class Offer(Row):
    """A service that a rollout has reached, and the outcome for that service."""

    rollout = models.ForeignKey(Rollout, on_delete=models.CASCADE, related_name="offers")
    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="offers")
    state = models.CharField(max_length=10, choices=OfferState.choices, default=OfferState.OFFERED)
    is_automatic = models.BooleanField(default=False)  # the portal began the upgrade automatically
    was_healthy = models.BooleanField(default=False)  # before the upgrade
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    cause = models.CharField(max_length=60, blank=True)  # the error code, if it failed or was refused
    rollback = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    changed_at = models.DateTimeField(auto_now=True)

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [models.UniqueConstraint(fields=["rollout", "service"], name="offer_once_a_service")]
        indexes = [models.Index(fields=["rollout", "state"])]

    def __str__(self) -> str:
        return self.state


class UpdateChoice(Row):
    """Whether the portal installs the versions that are rolled out to a service which has no update policy.

    The portal acts as the person who allowed it, and only as long as they may change the service.
    """

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="update_choice")
    allowed_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    window = models.JSONField(null=True, blank=True)  # {days, from, to, time_zone}; any time without it

    INHERITANCE = Inheritance(TAKEOVERS)

    def __str__(self) -> str:
        return str(self.service_id)


class Update(Row):
    """An update that a policy began, and its outcome. It outlives the policy, so a failed version stays known."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="updates")
    path = models.CharField(max_length=300, blank=True)  # of the value with the server's version; "" for the package
    version = models.CharField(max_length=60)
    revision = models.PositiveIntegerField()  # the number of the one before the update
    watch_seconds = models.PositiveIntegerField()
    state = models.CharField(max_length=10, choices=OfferState.choices, default=OfferState.UPGRADING, db_index=True)
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    cause = models.CharField(max_length=60, blank=True)  # the error code, if it failed
    rollback = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    ended_at = models.DateTimeField(null=True, blank=True)

    INHERITANCE = Inheritance(
        TAKEOVERS, where={"state": OfferState.FAILED}, key=("path", "version", "ended_at"), without=("rollback",)
    )

    def __str__(self) -> str:
        return self.version
