"""Serializers of what the conformance suite has shown of a version."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import Out
from catalog.rules import conformance
from catalog.rules.conformance import Result


class PromisesOut(Out):
    """What a version was tested to do on one of its plans."""

    plan = serializers.CharField()
    plan_title = serializers.CharField()
    promises = serializers.SerializerMethodField()
    caveats = serializers.SerializerMethodField()

    @extend_schema_field(serializers.ListField(child=serializers.CharField()))
    def get_promises(self, result: Result) -> list[str]:
        """Return the promises whose checks have passed."""
        return conformance.promises(result)

    @extend_schema_field(serializers.ListField(child=serializers.CharField()))
    def get_caveats(self, result: Result) -> list[str]:
        """Return a failed check, a pause above 35 seconds, and what backups leave out."""
        return conformance.caveats(result)


class ConformanceCheckOut(Out):
    """One test. The figures are null if the test client did not get as far as reading its writes back."""

    name = serializers.CharField()
    title = serializers.SerializerMethodField()
    outcome = serializers.ChoiceField(choices=conformance.OUTCOMES)
    detail = serializers.CharField(help_text="Why it failed or was not run.")
    acknowledged = serializers.IntegerField(allow_null=True)
    lost = serializers.IntegerField(allow_null=True)
    pause_seconds = serializers.FloatField(allow_null=True, help_text="The longest time between two writes.")

    def get_title(self, check: Result) -> str:
        """Return what the check does."""
        return conformance.CHECKS[check["name"]]


class ConformanceOut(PromisesOut):
    """The run of the conformance tests that the provider has published with a version."""

    tested_at = serializers.DateTimeField()
    kubernetes = serializers.CharField()
    checks = ConformanceCheckOut(many=True)
