"""Builds, what they are made from, and what starts them."""

from __future__ import annotations

from django.db import models

from anywhere.accounts.models import Organization
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.inheritance import NOT_INHERITED, TAKEOVERS, Inheritance
from anywhere.lib.models import Row
from anywhere.operations.models import Operation
from services.core.models import Service


class BuildSettings(Row):
    """How an organization builds. Without `registry`, images go to a registry service on the same cluster.

    `ca` and the proxy are also those of its backup jobs. `logins` are for pulling: username and password by host.
    """

    organization = models.OneToOneField(Organization, on_delete=models.CASCADE, related_name="+")
    registry = models.CharField(max_length=200, blank=True)
    username = models.CharField(max_length=200, blank=True)
    password_blob = SealedField()
    insecure = models.BooleanField(default=False)
    mirror = models.CharField(max_length=200, blank=True)
    variables_blob = SealedField()
    memory_gib = models.PositiveSmallIntegerField(default=2)
    disk_gib = models.PositiveSmallIntegerField(default=0, db_default=0)
    allow_public = models.BooleanField(default=False, db_default=False)
    ca = models.TextField(blank=True, default="", db_default="")
    proxy_blob = SealedField()
    no_proxy = models.TextField(blank=True, default="", db_default="")
    logins_blob = SealedField()

    password = Sealed("password_blob")
    variables = Sealed("variables_blob")
    proxy = Sealed("proxy_blob")
    logins = Sealed("logins_blob")

    def __str__(self) -> str:
        return self.registry


class SourceUpload(Row):
    """A folder as a .tar.gz archive. Only a build's pod writes its files to a disk."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="+")
    archive = models.BinaryField()
    bytes = models.PositiveIntegerField()

    def __str__(self) -> str:
        return str(self.pk)


class Build(Row):
    """One attempt to build an image for a service."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="builds")
    number = models.PositiveIntegerField()
    trigger = models.CharField(max_length=10)
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    key = models.CharField(max_length=32, blank=True, db_index=True)  # of its recipe
    registry = models.CharField(max_length=200, blank=True)  # its identity
    runtime = models.CharField(max_length=20, blank=True)
    ref = models.TextField(blank=True)
    commit = models.CharField(max_length=64, blank=True)
    message = models.CharField(max_length=200, blank=True)
    built = models.JSONField(default=dict)  # the values for the chart; empty unless it succeeded
    problem = models.TextField(blank=True)
    is_expired = models.BooleanField(default=False)  # its image is deleted from the registry
    log = models.JSONField(default=list)
    finished_at = models.DateTimeField(null=True, blank=True)

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "number"], name="build_number_once")]

    def __str__(self) -> str:
        return str(self.number)


class PushTrigger(Row):
    """Whether pushes deploy a service, and the last one that was noticed."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="+")
    webhook = models.BooleanField(default=False)
    poll = models.BooleanField(default=False)
    secret_blob = SealedField()
    commit = models.CharField(max_length=64, blank=True)
    pending = models.CharField(max_length=10, blank=True)  # webhook or poll, while the commit waits for the service
    polled_at = models.DateTimeField(null=True, blank=True)
    problem = models.TextField(blank=True)

    secret = Sealed("secret_blob")

    INHERITANCE = Inheritance(  # a webhook's URL names the service
        TAKEOVERS, without=("webhook", "secret_blob", "pending", "polled_at", "problem")
    )

    def __str__(self) -> str:
        return str(self.service_id)
