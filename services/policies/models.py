"""Policies, what they did and chose, and the switch that pauses them."""

from __future__ import annotations

from django.db import models
from django.db.models import Q

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster
from anywhere.lib.inheritance import NOT_INHERITED, TAKEOVERS, Inheritance
from anywhere.lib.models import Row
from anywhere.operations.models import Operation
from services.core.models import Service


class Policy(Row):
    """A standing instruction for one service. Its kind (registry.py) gives `spec` and `memory` their meaning."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="policies")
    kind = models.CharField(max_length=20)
    key = models.CharField(max_length=300, blank=True)  # tells it from the service's other policies of this kind
    spec = models.JSONField(default=dict)
    saved_at = models.DateTimeField()  # when a person last saved or continued it
    is_leaving = models.BooleanField(default=False)  # removed, but something of it is still in the cluster
    # written by the sweep
    next_at = models.DateTimeField(db_index=True)  # of the next evaluation
    epoch = models.PositiveBigIntegerField(default=0)  # the fencing token; each claim and each edit increments it
    seen_operation = models.UUIDField(null=True, blank=True)  # the service's latest one; a newer one wakes the policy
    note = models.CharField(max_length=300, blank=True)
    memory = models.JSONField(default=dict)
    pending = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    pending_memory = models.JSONField(default=dict)  # becomes `memory` unless the pending operation fails
    failures = models.PositiveSmallIntegerField(default=0)  # in a row
    stopped_at = models.DateTimeField(null=True, blank=True)

    PLACE = ("service__cluster", "service__namespace")  # for tokens with a limit

    INHERITANCE = Inheritance(TAKEOVERS, by="services.policies.actions.inheriting.inherit_policies")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "kind", "key"], name="policy_once")]
        indexes = [models.Index(fields=["stopped_at"], condition=Q(stopped_at__isnull=False), name="policy_stopped")]

    def __str__(self) -> str:
        return self.kind


class Action(Row):
    """What a policy did for a service, and why. Without an operation, `outcome` says what happened instead."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="policy_actions")
    policy = models.ForeignKey(Policy, null=True, on_delete=models.SET_NULL, related_name="actions")
    kind = models.CharField(max_length=20)
    at = models.DateTimeField(db_index=True)
    reason = models.CharField(max_length=600)
    operation = models.ForeignKey(Operation, null=True, on_delete=models.CASCADE, related_name="+")
    outcome = models.CharField(max_length=12, blank=True)  # refused | skipped | suggested

    INHERITANCE = NOT_INHERITED

    def __str__(self) -> str:
        return self.reason


class Override(Row):
    """A value that a policy has put over the person's, which is kept in `own`.

    The service's values hold the policy's value, so every reader sees what runs. A later edit of the path by a person
    ends the override (`selectors.overrides`).
    """

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="overrides")
    path = models.CharField(max_length=300)
    kind = models.CharField(max_length=20)
    value = models.JSONField()
    own = models.JSONField(null=True, blank=True)
    generation = models.PositiveIntegerField()  # of the service, after the policy's edit

    INHERITANCE = Inheritance(TAKEOVERS, by="services.policies.actions.inheriting.inherit_overrides")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "path"], name="override_once")]

    def __str__(self) -> str:
        return self.path


class Pause(Row):
    """While it exists, no policy of the cluster acts; without a cluster, none of the organization."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="+")
    cluster = models.OneToOneField(Cluster, null=True, on_delete=models.CASCADE, related_name="+")
    paused_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["organization"], condition=Q(cluster=None), name="organization_paused_once")
        ]

    def __str__(self) -> str:
        return str(self.cluster_id or self.organization_id)
