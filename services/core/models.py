"""Models of services (installed packages). Desired state, operation state and health are stored separately."""

from __future__ import annotations

from typing import Any
from uuid import uuid4

from django.contrib.postgres.functions import RandomUUID
from django.contrib.postgres.indexes import BrinIndex
from django.db import models
from django.db.models import Case, Q, Value, When

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.inheritance import NOT_INHERITED, TAKEOVERS, Inheritance
from anywhere.lib.models import Row
from anywhere.operations.models import Operation
from catalog.models import Package, Provider, ReleaseChannel, Version
from services.core.rules.values import found_secrets


class Verdict(models.TextChoices):
    """The observed health of a service."""

    HEALTHY = "healthy"
    PROGRESSING = "progressing"
    DEGRADED = "degraded"
    FAILED = "failed"
    SUSPENDED = "suspended"
    UNKNOWN = "unknown"


class ServiceState(models.TextChoices):
    """The desired state of a service; a planned service is a stack member that has not passed its checks yet.

    A scratch service exists only for the drill of another one's backups, and nobody sees it.
    """

    PLANNED = "planned"
    PRESENT = "present"
    UNINSTALLED = "uninstalled"
    SCRATCH = "scratch"


WORST_FIRST = (
    Verdict.FAILED, Verdict.DEGRADED, Verdict.UNKNOWN, Verdict.PROGRESSING, Verdict.SUSPENDED, Verdict.HEALTHY
)  # fmt: skip


class Suspension(models.TextChoices):
    """Whether a service is to be stopped. It is `resuming` until its workloads have their former sizes again."""

    NONE = ""
    SUSPENDED = "suspended"
    RESUMING = "resuming"


class ReleaseState(models.TextChoices):
    """Whether the cluster has a Helm release of the service, as far as operations know.

    Releases carry the id of their service; older ones are identified by their description.
    """

    NONE = "none"
    UNMARKED = "unmarked"
    MARKED = "marked"


def is_installed(state: str, release: str, applied_generation: int) -> bool:
    """Return whether a service with these columns is installed; the previous portal version wrote no `release`."""
    return state != ServiceState.UNINSTALLED and (release != ReleaseState.NONE or applied_generation > 0)


NEVER_APPLIED = models.Q(release=ReleaseState.NONE, applied_generation=0)  # see Service.was_ever_applied


class StackState(models.TextChoices):
    """The desired state of a stack."""

    PRESENT = "present"
    UNINSTALLED = "uninstalled"


class Stack(Row):
    """Several services that were installed as one on a cluster, in one namespace; `version` is the catalogue's stack.

    Each member is a separate service named `<name>-<member>`. The stack's health is derived from its members.
    """

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="stacks")
    cluster = models.ForeignKey(Cluster, on_delete=models.PROTECT, related_name="stacks")
    package = models.ForeignKey(Package, on_delete=models.PROTECT, related_name="stacks")
    version = models.ForeignKey(Version, on_delete=models.PROTECT, related_name="stacks")
    name = models.CharField(max_length=53)
    namespace = models.CharField(max_length=63)
    plan = models.CharField(max_length=40)
    state = models.CharField(max_length=12, choices=StackState.choices, default=StackState.PRESENT)
    # The generations of deleted members, which still count towards the stack's generation.
    dropped_generations = models.PositiveIntegerField(default=0, db_default=0)
    managed_by = models.JSONField(null=True, blank=True)  # {name, file, is_created} of the set that describes it
    requested_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")

    PLACE = ("cluster", "namespace")  # for tokens with a limit

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["cluster", "namespace", "name"], condition=Q(state="present"), name="stack_name_once"
            )
        ]
        indexes = [models.Index(fields=["organization", "state", "-created_at"])]

    def __str__(self) -> str:
        return self.name

    @staticmethod
    def locking() -> models.QuerySet[Stack]:
        """Return a query that locks the stacks it finds, but not their keys.

        The edit of a member can check its foreign key at the commit, which would deadlock with a lock on the key.
        """
        return Stack.objects.select_for_update(of=("self",), no_key=True)


class Service(Row):
    """An installed package on a cluster. The Helm release has the service's name, in its namespace."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="services")
    cluster = models.ForeignKey(Cluster, on_delete=models.PROTECT, related_name="services")
    package = models.ForeignKey(Package, on_delete=models.PROTECT, related_name="services")
    name = models.CharField(max_length=53)
    namespace = models.CharField(max_length=63)
    state = models.CharField(max_length=12, choices=ServiceState.choices, default=ServiceState.PRESENT)
    requested_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    stack = models.ForeignKey(Stack, null=True, blank=True, on_delete=models.SET_NULL, related_name="services")
    member = models.CharField(max_length=20, blank=True)  # its name in the stack
    managed_by = models.JSONField(null=True, blank=True)  # {name, file, is_created} of the set that describes it
    lineage = models.UUIDField(null=True, blank=True)  # shared with the services that it replaced or was replaced by
    is_trial = models.BooleanField(default=False, db_default=False)  # installed by `verify`, which also removes it
    # Twins have the same data or passwords. They share a family; `origins` has the ids of the clusters these came from.
    family = models.UUIDField(db_default=RandomUUID(), db_index=True)
    origins = models.JSONField(default=list, db_default=Value([], models.JSONField()), blank=True)
    # desired: what the person asked for
    version = models.ForeignKey(Version, on_delete=models.PROTECT, related_name="services")
    channel = models.ForeignKey(ReleaseChannel, null=True, on_delete=models.SET_NULL, related_name="services")
    # The version that a staged rollout offers to this service.
    staged = models.ForeignKey(Version, null=True, blank=True, on_delete=models.SET_NULL, related_name="+")
    plan = models.CharField(max_length=40, blank=True)
    values = models.JSONField(default=dict)  # the user's overrides of the chart and plan, without secrets
    # What it took from its cluster, so that no later setting there changes it: see rules/values/cluster_layer.py.
    cluster_facts = models.JSONField(default=dict, db_default=Value({}, models.JSONField()), blank=True)
    secrets_blob = SealedField()  # {"auth.password": "…"}: given or generated
    scaled = models.JSONField(null=True, blank=True, default=list)  # the paths in `values` that Scale has set
    labels = models.JSONField(default=dict, db_default=Value({}, models.JSONField()), blank=True)
    generation = models.PositiveIntegerField(default=1)
    hook_seconds = models.PositiveIntegerField(null=True, blank=True)  # how long a hook may run
    suspension = models.CharField(max_length=10, choices=Suspension.choices, blank=True, default="", db_default="")
    has_deferred_change = models.BooleanField(default=False, db_default=False)  # saved while it was suspended
    deletion_protection = models.BooleanField(default=False, db_default=False)
    # applied: what an operation applied last
    release = models.CharField(
        max_length=10, choices=ReleaseState.choices, default=ReleaseState.NONE, db_default=ReleaseState.NONE
    )
    applied_generation = models.PositiveIntegerField(default=0)
    release_revision = models.PositiveIntegerField(default=0)
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    rendered_secrets_blob = SealedField()  # the texts in the release's Secrets; null until they were read
    # probed: the problem that the last probe found, if any, and when to ask again
    probe_verdict = models.CharField(max_length=12, blank=True, default="", db_default="")
    probe_reason = models.CharField(max_length=500, blank=True, default="", db_default="")
    probe_due_at = models.DateTimeField(null=True, blank=True)
    # health: the observed state, written only by the watcher
    verdict = models.CharField(max_length=12, choices=Verdict.choices, default=Verdict.UNKNOWN)
    reason = models.CharField(max_length=500, blank=True)
    health_code = models.CharField(max_length=60, blank=True)
    health_since = models.DateTimeField(null=True, blank=True)
    observed_at = models.DateTimeField(null=True, blank=True)
    severity = models.GeneratedField(  # sort key, worst first; services that are not present come last
        expression=Case(
            When(~Q(state="present"), then=Value(len(WORST_FIRST))),
            *(When(verdict=verdict.value, then=Value(place)) for place, verdict in enumerate(WORST_FIRST)),
            default=Value(WORST_FIRST.index(Verdict.UNKNOWN)),
        ),
        output_field=models.PositiveSmallIntegerField(),
        db_persist=True,
    )
    objects_seen = models.JSONField(default=dict)  # {workloads, claims, others, addresses}
    binding = models.JSONField(default=dict)  # {secret, keys, endpoints} without any value
    data_kept = models.JSONField(default=list)
    # undo: set by an uninstall; a service that is being restored keeps them until its release is back
    restorable_until = models.DateTimeField(null=True, blank=True)
    kept_secrets_blob = SealedField()  # the Secrets that the uninstall deleted
    delete_data_at = models.DateTimeField(null=True, blank=True)

    secrets = Sealed("secrets_blob")
    rendered_secrets = Sealed("rendered_secrets_blob")
    kept_secrets = Sealed("kept_secrets_blob")

    PLACE = ("cluster", "namespace")  # for tokens with a limit

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["cluster", "namespace", "name"], condition=Q(state="present"), name="service_name_once"
            )
        ]
        indexes = [
            models.Index(fields=["organization", "state", "-created_at"]),
            models.Index(fields=["organization", "severity", "name", "id"]),
            models.Index(fields=["organization", "name", "id"]),
            models.Index(fields=["cluster", "state"]),
            models.Index(fields=["package", "state"]),
            # The few rows that periodic tasks look for every few seconds.
            models.Index(fields=["verdict"], condition=~Q(verdict="healthy"), name="service_not_healthy"),
            models.Index(fields=["state"], condition=Q(values__promotion__has_key="model"), name="service_gated"),
            models.Index(fields=["suspension"], condition=Q(has_deferred_change=True), name="service_deferred"),
            models.Index(fields=["probe_due_at"], condition=Q(probe_due_at__isnull=False), name="service_probe_due"),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def is_installed(self) -> bool:
        """Return whether Helm was ever asked to install it and it was not uninstalled since."""
        return is_installed(self.state, self.release, self.applied_generation)

    @property
    def is_running(self) -> bool:
        """Return whether it is present, installed and not suspended."""
        return self.state == ServiceState.PRESENT and self.is_installed and not self.suspension

    @property
    def was_ever_applied(self) -> bool:
        """Return whether this portal has ever asked Helm to install it, unlike one from another portal's backups."""
        return self.release != ReleaseState.NONE or self.applied_generation > 0

    @property
    def describing_set(self) -> dict[str, Any] | None:
        """Return `managed_by`; for a member, that of its stack."""
        return (self.stack or self).managed_by

    @property
    def secret_texts(self) -> set[str]:
        """Return the texts to mask in whatever the service or its cluster says."""
        own = (self.secrets or {}).values()
        return found_secrets.texts_of([*own, *(self.rendered_secrets or ())]) | found_secrets.lines_of(own)


class Volume(Row):
    """A volume claim that was left in the cluster when its service was uninstalled or stopped using it."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="volumes")
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="volumes")
    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="volumes")
    namespace = models.CharField(max_length=63)
    name = models.CharField(max_length=253)
    uid = models.CharField(max_length=64, blank=True)  # the claim's UID, to tell it from a later one of the same name
    size = models.CharField(max_length=40, blank=True)
    storage_class = models.CharField(max_length=253, blank=True)
    made_at = models.DateTimeField(null=True, blank=True)  # when the claim was created; `created_at`: when it was left
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "namespace", "name"], name="volume_name_once")]
        indexes = [models.Index(fields=["organization", "-created_at"])]

    def __str__(self) -> str:
        return self.name


class Revision(Row):
    """A snapshot of one applied state of a service; the target of a rollback."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="revisions")
    number = models.PositiveIntegerField()
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    version = models.ForeignKey(Version, on_delete=models.PROTECT, related_name="+")
    plan = models.CharField(max_length=40, blank=True)
    values = models.JSONField(default=dict)
    cluster_facts = models.JSONField(default=dict, db_default=Value({}, models.JSONField()), blank=True)
    secrets_blob = SealedField()
    scaled = models.JSONField(null=True, blank=True, default=list)
    status = models.CharField(max_length=12, default="current")  # current | superseded | failed
    kind = models.CharField(max_length=30)
    summary = models.CharField(max_length=300, blank=True)
    requested_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")

    secrets = Sealed("secrets_blob")

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "number"], name="revision_number_once")]

    def __str__(self) -> str:
        return str(self.number)


class Sighting(Row):
    """An observation of a service: a Kubernetes event, a container restart, or a change of health."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="sightings")
    kind = models.CharField(max_length=10)  # cluster | restart | health | uptime | pause | takeover
    at = models.DateTimeField()
    level = models.CharField(max_length=10, default="info")
    reason = models.CharField(max_length=100, blank=True)
    object = models.CharField(max_length=200, blank=True)
    message = models.CharField(max_length=1000, blank=True)
    count = models.PositiveIntegerField(default=1)
    key = models.CharField(max_length=100, blank=True)  # the event's uid, so a repeated one is counted, not added

    INHERITANCE = NOT_INHERITED

    class Meta:
        indexes = [models.Index(fields=["service", "-at"]), BrinIndex(fields=["at"], name="sighting_at")]
        constraints = [
            models.UniqueConstraint(fields=["service", "key"], condition=~Q(key=""), name="sighting_key_once")
        ]

    def __str__(self) -> str:
        return self.reason


class ManagementOffer(Row):
    """A provider's offer to manage the services of a package."""

    OTHER_PLANS = "*"

    package = models.OneToOneField(Package, on_delete=models.CASCADE, related_name="management_offer")
    availability_targets = models.JSONField(default=dict, blank=True)  # {plan or OTHER_PLANS: percent}
    saved_at = models.DateTimeField(auto_now=True)

    def __str__(self) -> str:
        return str(self.package_id)

    @classmethod
    def target_of(cls, targets: dict[str, float], plan: str) -> float | None:
        """Return the one of these availability targets that applies to a plan."""
        return targets.get(plan, targets.get(cls.OTHER_PLANS))


class ManagementGrant(Row):
    """Lets the provider of a service's package manage that one service, until either side ends it."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="grants")
    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="grants")
    provider = models.ForeignKey(Provider, on_delete=models.CASCADE, related_name="grants")
    granted_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    availability_targets = models.JSONField(default=dict, blank=True)  # the offer's, as the customer accepted them
    # Without a limit, the provider cannot change that size in that direction.
    min_replicas = models.PositiveIntegerField(null=True, blank=True)
    max_replicas = models.PositiveIntegerField(null=True, blank=True)
    max_volume_gib = models.PositiveIntegerField(null=True, blank=True)
    plans = models.JSONField(default=list, blank=True)  # to which the provider may change
    window = models.JSONField(null=True, blank=True)  # {days, from, to, time_zone}
    ended_at = models.DateTimeField(null=True, blank=True, db_index=True)
    provider_reason = models.CharField(max_length=500, blank=True)  # if the provider has ended it
    origin = models.UUIDField(default=uuid4, db_index=True)  # the same in the grants of a service's successors

    INHERITANCE = Inheritance(TAKEOVERS, by="services.core.actions.grants.hand_over")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service"], condition=Q(ended_at=None), name="grant_open_once")]

    def __str__(self) -> str:
        return str(self.service_id)

    @property
    def availability_target(self) -> float | None:
        """Return the accepted target of the service's present plan."""
        return ManagementOffer.target_of(self.availability_targets, self.service.plan)


class ProviderAction(Row):
    """An operation that a provider has requested under a grant, and why."""

    grant = models.ForeignKey(ManagementGrant, on_delete=models.CASCADE, related_name="actions")
    operation = models.ForeignKey(Operation, on_delete=models.CASCADE, related_name="+")
    actor = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    action = models.CharField(max_length=20)
    summary = models.CharField(max_length=200)
    reason = models.CharField(max_length=500)

    def __str__(self) -> str:
        return self.summary


class WatcherLease(models.Model):
    """A running watcher. It holds its clusters until `expires_at`, which it keeps extending."""

    holder = models.TextField(primary_key=True)
    expires_at = models.DateTimeField()

    def __str__(self) -> str:
        return self.holder


class ClusterLease(models.Model):
    """Which watcher may write a cluster's health. It is free unless `holder` has a current WatcherLease."""

    cluster = models.UUIDField(primary_key=True)  # no foreign key: only watchers lock and delete these rows
    holder = models.TextField(default="")
    epoch = models.BigIntegerField(default=0)  # raised with each change of holder

    def __str__(self) -> str:
        return str(self.cluster)
