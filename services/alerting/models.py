"""Models of the evaluation of alert rules, and of the measurement of volumes."""

from __future__ import annotations

from django.db import models

from anywhere.clusters.models import Cluster
from anywhere.lib.inheritance import NOT_INHERITED
from services.core.models import Service


class RuleRound(models.Model):
    """When the alert rules of a cluster's services were last evaluated, and any problem since then."""

    cluster = models.OneToOneField(Cluster, primary_key=True, on_delete=models.CASCADE, related_name="rule_round")
    began_at = models.DateTimeField()
    evaluated_at = models.DateTimeField(null=True, blank=True)
    resumed_at = models.DateTimeField(null=True, blank=True)  # start of the current uninterrupted evaluation
    problem = models.CharField(max_length=500, blank=True)
    refused = models.JSONField(default=dict, blank=True)  # {service: {rule: why Prometheus rejects it}}
    objects_of = models.JSONField(default=dict, blank=True)  # {service: [spec of a PrometheusRule of its release]}
    objects_at = models.DateTimeField(null=True, blank=True)
    longest = models.PositiveIntegerField(default=60_000)  # maximum query length that Prometheus accepts

    class Meta:
        app_label = "services"  # the migrations of services.core create the table

    def __str__(self) -> str:
        return f"{self.began_at:%H:%M:%S}"


class ActiveRule(models.Model):
    """An alert rule of a service whose expression holds now. Its alert is open once it `fires`."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="active_rules")
    rule = models.CharField(max_length=120)
    fires = models.BooleanField(default=False)
    since = models.DateTimeField()
    missing_since = models.DateTimeField(null=True, blank=True)  # its series are missing, so its state is unknown
    series = models.JSONField(default=list)  # [{labels, value, since}], see rules/firing.py
    severity = models.CharField(max_length=10)
    title = models.CharField(max_length=200)
    detail = models.CharField(max_length=1000, blank=True)
    next = models.CharField(max_length=500, blank=True)

    INHERITANCE = NOT_INHERITED

    class Meta:
        app_label = "services"  # the migrations of services.core create the table
        constraints = [models.UniqueConstraint(fields=["service", "rule"], name="active_rule_once")]

    def __str__(self) -> str:
        return self.rule


class VolumeCheck(models.Model):
    """The fullest volume of a service as last measured, and when to measure again."""

    service = models.OneToOneField(Service, primary_key=True, on_delete=models.CASCADE, related_name="volume_check")
    due_at = models.DateTimeField()
    measured_at = models.DateTimeField(null=True, blank=True)
    claim = models.CharField(max_length=253, blank=True)
    percent = models.PositiveSmallIntegerField(null=True, blank=True)
    shares_disk = models.BooleanField(default=False)
    since = models.DateTimeField(null=True, blank=True)  # it is almost full

    INHERITANCE = NOT_INHERITED

    class Meta:
        app_label = "services"  # the migrations of services.core create the table
        indexes = [models.Index(fields=["since"], condition=models.Q(since__isnull=False), name="volume_almost_full")]

    def __str__(self) -> str:
        return self.claim
