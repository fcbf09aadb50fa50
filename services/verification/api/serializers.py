"""Serializers of verifications."""

from __future__ import annotations

from typing import Any

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.verification.models import VerificationOutcome
from services.verification.rules import soaks

URL = r"\Ahttps?://[\w.:/-]+\Z"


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
        r"\A[\w.:/-]+\Z", max_length=253, required=False, help_text="In place of the cluster's image mirror."
    )
    pypi_mirror = serializers.RegexField(
        URL, max_length=300, required=False, help_text="In place of the cluster's PyPI mirror."
    )
    maven_mirror = serializers.RegexField(URL, max_length=300, required=False, help_text="The same for Maven Central.")
    version = serializers.CharField(max_length=60, required=False, help_text="Of one package; by default the newest.")
    conformance = serializers.BooleanField(
        required=False, help_text="Run the conformance tests on the replicated plan of each of `packages`."
    )
    lose_node = serializers.BooleanField(
        required=False,
        help_text="In the conformance tests, a step names a node to turn off and later on again, and waits for that.",
    )
    publish = serializers.BooleanField(
        required=False, help_text="Publish the conformance result with the version; for an owner of its provider."
    )
    soak = serializers.IntegerField(
        min_value=1,
        max_value=soaks.MOST_STEPS,
        required=False,
        help_text=(
            "Run a soak test with this many random changes instead of the conformance tests. With `lose_node`, also"
            " drains."
        ),
    )
    seed = serializers.IntegerField(
        min_value=0,
        max_value=soaks.MOST_SEED,
        required=False,
        help_text="The seed that determines the soak test's steps; by default random.",
    )

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Refuse options that would have no effect."""
        for option in ("lose_node", "publish", "soak"):
            if attrs.get(option) and not attrs.get("conformance"):
                raise serializers.ValidationError(
                    {option: "It is an option of the conformance tests: add `conformance`."}
                )
        if "seed" in attrs and "soak" not in attrs:
            raise serializers.ValidationError(
                {"seed": "It is an option of a soak test: add `soak` with its number of steps."}
            )
        if attrs.get("publish") and "soak" in attrs:
            raise serializers.ValidationError({"publish": "A soak test has no result for the catalogue."})
        if attrs.get("conformance") and not attrs.get("packages"):
            raise serializers.ValidationError({"packages": "Name the packages for the conformance tests."})
        if "version" in attrs and len(attrs.get("packages", ())) != 1:
            raise serializers.ValidationError({"version": "Name the one package whose version this is."})
        return attrs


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


class DownloadOut(Out):
    """Something that nodes or pods fetch."""

    kind = serializers.ChoiceField(choices=["image", "pypi", "maven", "other"])
    source = serializers.CharField(help_text="An image, a requirement, a path in a Maven repository, or a URL.")  # type: ignore[assignment]
    target = serializers.CharField(allow_blank=True, help_text="The name of an image in the cluster's mirror.")
    sha256 = serializers.ListField(child=serializers.CharField(), help_text="Of each file that is accepted.")
    note = serializers.CharField(allow_blank=True)
    used_by = serializers.ListField(child=serializers.CharField(), help_text="Packages, `backups` or `builds`.")


class DownloadsOut(Out):
    """All that some packages fetch."""

    results = DownloadOut(many=True)
