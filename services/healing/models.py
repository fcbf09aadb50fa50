"""The drift that people have accepted."""

from __future__ import annotations

from django.db import models

from anywhere.lib.inheritance import TAKEOVERS, Inheritance
from anywhere.lib.models import Row
from services.core.models import Service


class Exemption(Row):
    """A difference that is accepted: with the value of `fingerprint`, or without one, with any value."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="+")
    difference = models.CharField(max_length=16)
    fingerprint = models.CharField(max_length=64, blank=True)

    INHERITANCE = Inheritance(TAKEOVERS, key=("difference",))

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "difference"], name="exemption_once")]

    def __str__(self) -> str:
        return self.difference
