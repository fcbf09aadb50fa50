"""Serializers of verifications."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.verification.models import VerificationOutcome


class VerifyClusterIn(In):
    """What to verify."""

    packages = serializers.ListField(
        child=serializers.CharField(max_length=200),
        max_length=20,
        required=False,
        help_text="By default PostgreSQL, Valkey and a small app that is built on the cluster.",
    )
    storage_class = serializers.RegexField(
        r"\A[a-z0-9][-a-z0-9.]*\Z", max_length=253, required=False, help_text="In place of the cluster's default."
    )
    image_registry = serializers.RegexField(
        r"\A[\w.:/-]+\Z", max_length=253, required=False, help_text="A mirror from which all images are pulled."
    )


class PackageVerificationOut(Out):
    """The latest result of a package on a cluster."""

    cluster = serializers.CharField(source="cluster.name")
    package = serializers.CharField(source="version.package.reference")
    title = serializers.CharField(source="version.package.title")
    version = serializers.CharField(source="version.version")
    outcome = serializers.ChoiceField(
        choices=VerificationOutcome.choices, help_text="`partial`: nothing failed, but a check could not be made."
    )
    report = serializers.CharField(help_text="Plain text for a bug report, without secrets.")
    created_at = serializers.DateTimeField()
