"""The shapes of the API for imports."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.clusters.api.serializers import FindingOut
from anywhere.lib.api.serializers import In, Out
from anywhere.operations.api.serializers import OperationLineOut
from services.imports.models import ImportStage


class StartImportIn(In):
    """The source of an import. Without one, the import that was checked or begun starts again."""

    uri = serializers.CharField(max_length=4000, required=False, help_text="Of a running server, with its password.")
    file_bytes = serializers.IntegerField(
        min_value=1, max_value=2**40, required=False, help_text="The size of a dump file, which is then sent in parts."
    )
    check_only = serializers.BooleanField(default=False, help_text="Only check the running server.")
    excluded_schemas = serializers.ListField(
        child=serializers.RegexField(r"^[^\x00-\x1f]+$", max_length=63),
        max_length=100,
        required=False,
        help_text="Schemas of the source that are left out. Without it, an import that starts again keeps its list.",
    )


class CancelImportIn(In):
    """How an import is cancelled."""

    source_is_gone = serializers.BooleanField(
        default=False, help_text="After a failed attempt: do not clean up the source."
    )


class ImportPartIn(In):
    """A part of a dump file, of at most 16 MB."""

    offset = serializers.IntegerField(min_value=0)
    part = serializers.FileField()


class ImportOut(Out):
    """An import."""

    stage = serializers.ChoiceField(ImportStage.choices)
    source = serializers.CharField(allow_blank=True, help_text="Its URI without the password; empty for a file.")  # type: ignore[assignment]
    excluded_schemas = serializers.ListField(child=serializers.CharField())
    file_bytes = serializers.IntegerField()
    received_bytes = serializers.IntegerField(allow_null=True, help_text="Null until the file may be sent.")
    findings = FindingOut(many=True, help_text="An error prevents the copy from starting.")
    follows = serializers.BooleanField(
        help_text="Whether changes are replicated. If not, the cut-over copies everything again."
    )
    pause_seconds = serializers.FloatField(allow_null=True, help_text="Estimated; measured once it is finished.")
    lag_bytes = serializers.IntegerField(allow_null=True)
    measured_at = serializers.DateTimeField(allow_null=True)
    problem = serializers.CharField(allow_blank=True, help_text="Why changes are not replicated.")
    operation = OperationLineOut(allow_null=True)


class ImportSourcesOut(Out):
    """What a package imports from."""

    schemes = serializers.ListField(child=serializers.CharField(), help_text="The schemes of the accepted URIs.")
    takes_files = serializers.BooleanField()
    excludes_schemas = serializers.BooleanField(help_text="Whether schemas can be left out.")


class ServiceImportOut(ImportSourcesOut):
    """What a service imports from, and its latest import."""

    refusal = serializers.CharField(allow_blank=True, help_text="Why it cannot import now; empty when it can.")
    latest = ImportOut(allow_null=True)


class ImportingPackageOut(ImportSourcesOut):
    """A package that imports databases."""

    package = serializers.CharField()
    title = serializers.CharField()


class ImportingPackagesOut(Out):
    """The packages that import databases."""

    results = ImportingPackageOut(many=True)
