"""What the verifications of clusters have found."""

from __future__ import annotations

from django.db import models

from anywhere.clusters.models import Cluster
from anywhere.lib.models import Row
from catalog.models import Version


class VerificationOutcome(models.TextChoices):
    """How the checks of a package ended."""

    PASSED = "passed"
    PARTIAL = "partial"  # none failed, but one could not be made
    FAILED = "failed"


class PackageVerification(Row):
    """The latest result of a package on a cluster; it outlives its operation."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    version = models.ForeignKey(Version, on_delete=models.CASCADE, related_name="+")
    outcome = models.CharField(max_length=10, choices=VerificationOutcome.choices)
    report = models.TextField()

    PLACE = ("cluster", None)  # for tokens with a limit

    def __str__(self) -> str:
        return self.outcome
