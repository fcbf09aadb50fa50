"""Metering models: the resource usage of services over time, and the prices that publishers charge for it."""

from __future__ import annotations

from django.db import models
from django.db.models import Q

from anywhere.accounts.models import Organization
from anywhere.lib.inheritance import NOT_INHERITED, TAKEOVERS, Inheritance, Occasion
from anywhere.lib.models import Row
from catalog.models import Package
from services.core.models import ManagementGrant, Service


class UsageSpan(models.Model):
    """A period in which a service's usage was constant; the open span has no end yet.

    After an uninstall that kept data, a span without a plan continues for the volumes.
    """

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="usage_spans")
    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="usage_spans")
    package = models.ForeignKey(Package, on_delete=models.PROTECT, related_name="usage_spans")
    is_installed = models.BooleanField()
    plan = models.CharField(max_length=40, blank=True)
    cpu = models.FloatField()  # cores requested by its pods
    memory = models.BigIntegerField()  # bytes requested by its pods
    storage = models.BigIntegerField()  # bytes of its volumes
    first_installed_at = models.DateTimeField(null=True, blank=True)  # that of its FirstInstall, if it had one
    start = models.DateTimeField()
    end = models.DateTimeField(null=True, blank=True)

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["service"], condition=Q(end=None), name="usage_span_open_once"),
        ]
        indexes = [
            models.Index(fields=["organization", "end"], name="usage_span_organization"),
            models.Index(fields=["package", "end"], name="usage_span_package"),
        ]

    def __str__(self) -> str:
        return f"{self.service_id} from {self.start:%Y-%m-%d %H:%M}"


class Price(Row):
    """A publisher's price for a plan of a package from a given time on. It never changes once it is in effect."""

    package = models.ForeignKey(Package, on_delete=models.CASCADE, related_name="prices")
    plan = models.CharField(max_length=40, blank=True)  # empty: every plan that has no price of its own
    currency = models.CharField(max_length=3)
    per_hour = models.DecimalField(max_digits=14, decimal_places=6)
    per_cpu_hour = models.DecimalField(max_digits=14, decimal_places=6)  # a core for an hour
    per_memory_hour = models.DecimalField(max_digits=14, decimal_places=6)  # a GiB for an hour
    per_storage_month = models.DecimalField(max_digits=14, decimal_places=6)  # a GiB for 730 hours
    since = models.DateTimeField()
    # As a rise, it reaches the services that are older than `since` at this time. Earlier portals gave no notice.
    notice_until = models.DateTimeField(null=True, blank=True)
    created_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["package", "plan", "since"], name="price_once")]

    def __str__(self) -> str:
        return f"{self.per_hour} {self.currency}"


class FirstInstall(models.Model):
    """When the first predecessor of a service was installed. A successor gets the same notice of a price rise."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="first_install")
    at = models.DateTimeField()

    INHERITANCE = Inheritance((Occasion.MOVE_INSTALL, *TAKEOVERS), by="services.metering.actions.prices.keep_notice")

    def __str__(self) -> str:
        return str(self.service_id)


class ManagedMonth(models.Model):
    """The availability of a service under a grant in a month that has ended. It outlives the sightings."""

    grant = models.ForeignKey(ManagementGrant, on_delete=models.CASCADE, related_name="months")
    start = models.DateTimeField()  # of the month
    until = models.DateTimeField()
    plan = models.CharField(max_length=40, blank=True)
    target = models.FloatField(null=True, blank=True)
    observed_seconds = models.PositiveIntegerField()
    down_seconds = models.PositiveIntegerField()
    outages = models.PositiveIntegerField()
    recoveries = models.PositiveIntegerField()
    recovery_seconds = models.PositiveIntegerField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["grant", "start"], name="managed_month_once")]

    def __str__(self) -> str:
        return f"{self.grant_id} in {self.start:%Y-%m}"
