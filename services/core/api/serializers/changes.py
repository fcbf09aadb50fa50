"""Serializers for changing, scaling and uninstalling a service, and for its values and revisions."""

from __future__ import annotations

from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out, ProblemOut
from anywhere.operations.api.serializers import FieldChangeOut
from catalog.rules.values import find
from services.core.api.domains import DomainIn
from services.core.api.serializers.details import BoundServiceOut
from services.core.api.serializers.installs import hook_seconds_field
from services.core.api.values import ValuesField
from services.core.rules.values import sizes
from services.core.selectors import effective_values

SIZES = "With another plan: keep the sizes in the service's custom values, or use those of the plan."


class ChangeIn(In):
    """A change of values, plan or version. The values replace all existing values."""

    values = ValuesField(required=False)
    plan = serializers.CharField(required=False, max_length=40)
    version = serializers.CharField(required=False, max_length=60)
    sizes = serializers.ChoiceField(choices=[sizes.KEEP, sizes.PLAN], default=sizes.KEEP, help_text=SIZES)
    hook_seconds = hook_seconds_field()
    use_cluster_settings = serializers.BooleanField(
        required=False, help_text="Take the cluster's current mirrors and SELinux setting. Pods may restart."
    )


def _domain() -> DomainIn:
    help_text_ = (
        "Expose the service on a domain; null removes the domain. Changes the values that its package declares."
    )
    return DomainIn(required=False, allow_null=True, help_text=help_text_)


class PatchIn(ChangeIn):
    """A merge patch (RFC 7396): omitted values are kept, and null resets a value to its default."""

    values = ValuesField(required=False, allow_null=True)
    domain = _domain()


class PlanIn(ChangeIn):
    """A change to preview without applying it."""

    values = ValuesField(required=False, allow_null=True)
    domain = _domain()
    merge = serializers.BooleanField(
        required=False, default=False, help_text="Treat the values as a merge patch, as in PATCH of the service."
    )
    revision = serializers.IntegerField(required=False, min_value=1)
    replicas = serializers.IntegerField(required=False, min_value=0, max_value=1000)
    component = serializers.CharField(required=False, max_length=40)


class RollbackIn(In):
    """The revision to roll back to."""

    revision = serializers.IntegerField(min_value=1)


class ScaleIn(In):
    """The component to scale and its number of replicas."""

    component = serializers.CharField(required=False, max_length=40)
    replicas = serializers.IntegerField(min_value=0, max_value=1000)


class SuspendIn(In):
    """Whether to suspend a service that others need."""

    force = serializers.BooleanField(required=False, default=False, help_text="Even if other services are bound to it.")


class UninstallIn(In):
    """Whether to delete the data too; if so, `confirm` must be the service's name."""

    delete_data = serializers.BooleanField(required=False, default=False)
    delete_data_later = serializers.BooleanField(
        required=False, help_text="Retain the data for 14 days, then delete it."
    )
    confirm = serializers.CharField(required=False, allow_blank=True, default="", max_length=63)
    force = serializers.BooleanField(required=False, default=False, help_text="Even if other services are bound to it.")
    forget = serializers.BooleanField(
        required=False, default=False, help_text="Only remove the entry, and leave everything in the cluster."
    )
    skip_hooks = serializers.BooleanField(
        required=False, help_text="Run no hook of the chart: what it would save or clean up is not done."
    )
    skip_backup = serializers.BooleanField(
        required=False, help_text="Delete the data without the backup that is taken first while backups are on."
    )


class RemovalItemOut(Out):
    """An object that an uninstall deletes or leaves."""

    kind = serializers.CharField()
    name = serializers.CharField()
    size = serializers.CharField(allow_null=True)
    made_at = serializers.DateTimeField(allow_null=True)
    note = serializers.CharField(allow_blank=True)


class RemovalOut(Out):
    """What an uninstall would do: `data` is retained unless deletion is requested; `deleted` and `kept` always apply.

    `is_current` is false where the cluster could not be read and the last known state is returned.
    """

    deleted = RemovalItemOut(many=True)
    data = RemovalItemOut(many=True)  # type: ignore[assignment]
    kept = RemovalItemOut(many=True)
    notes = serializers.ListField(child=serializers.CharField())
    is_current = serializers.BooleanField()


class SizeOut(Out):
    """A size in the service's custom values that overrides a plan: `now` is the current size, `plan` the plan's."""

    kind = serializers.ChoiceField(choices=["nodes", "volume"])
    component = serializers.CharField(allow_blank=True)
    title = serializers.CharField()
    path = serializers.CharField()
    now = serializers.JSONField()
    plan = serializers.JSONField()


class SizesOut(Out):
    """The sizes to ask the user about before switching plans."""

    results = SizeOut(many=True)


class EditOut(Out):
    """One edit of a service: who asked for what, when."""

    at = serializers.DateTimeField()
    by = serializers.EmailField(allow_null=True)
    kind = serializers.CharField()
    summary = serializers.CharField()
    operation = serializers.UUIDField()
    changes = FieldChangeOut(many=True)


class ChangedMeanwhileOut(ProblemOut):
    """The error for a change to a service that was modified since the client read it, with the edits made since."""

    generation = serializers.IntegerField(help_text="Send it as If-Match with the next change.")
    edits = EditOut(many=True)


class VolumeSizeOut(Out):
    """A value that sets the size of volumes which the service has; raising it expands them."""

    name = serializers.CharField()
    path = serializers.CharField()
    size = serializers.CharField()
    larger = serializers.CharField(help_text="The size that the portal suggests when one of the volumes fills up.")
    claims = serializers.ListField(child=serializers.CharField())
    is_full = serializers.BooleanField(help_text="A pod has stopped because one of the volumes is full.")


class ValuesOut(Out):
    """The values of a service; secrets are masked."""

    values = serializers.DictField()
    merged_yaml = serializers.CharField()
    cluster_values = serializers.DictField(help_text="What it has taken from its cluster; `values` override these.")
    has_outdated_cluster_settings = serializers.BooleanField(help_text="`use_cluster_settings` would change it.")
    defaults = serializers.DictField()
    schema = serializers.DictField()
    version = serializers.CharField()
    plan = serializers.CharField()
    volumes = VolumeSizeOut(many=True)


class ProvidedVariableOut(Out):
    """A variable that is built in or comes from a binding. Its value is not shown."""

    name = serializers.CharField()
    secret = serializers.CharField(allow_blank=True, help_text="The binding's Secret; empty for a built-in variable.")
    service = BoundServiceOut(allow_null=True)


class ProvidedVariablesOut(Out):
    """The variables that an app or a job gets besides its own."""

    results = ProvidedVariableOut(many=True)


class RevisionOut(Out):
    """One applied state of a service."""

    revision = serializers.IntegerField(source="number")
    at = serializers.DateTimeField(source="created_at")
    by = serializers.SerializerMethodField()
    kind = serializers.CharField()
    version = serializers.CharField(source="version.version")
    server_version = serializers.SerializerMethodField()
    plan = serializers.CharField()
    status = serializers.ChoiceField(choices=["current", "superseded", "failed"])
    operation_id = serializers.UUIDField(allow_null=True)
    summary = serializers.CharField(allow_blank=True)
    changed = serializers.SerializerMethodField()
    commit = serializers.SerializerMethodField()
    image = serializers.SerializerMethodField()
    can_roll_back = serializers.SerializerMethodField()

    @extend_schema_field(serializers.EmailField(allow_null=True))
    def get_by(self, revision: Any) -> str | None:
        """Return the e-mail address of the user who requested the revision."""
        return revision.requested_by.email if revision.requested_by else None

    def get_server_version(self, revision: Any) -> str:
        """Return the version of the server itself; `version` is that of its package. Empty when it is not known."""
        return effective_values.server_version(revision.version, revision.plan, revision.values)

    def get_commit(self, revision: Any) -> str:
        """Return the commit that its image was built from; empty if there is none."""
        return str(find(revision.values, "built.commit") or "")

    def get_image(self, revision: Any) -> str:
        """Return the image that the user has named, without its registry; empty for a built one."""
        name, tag, digest = (find(revision.values, f"image.{key}") for key in ("repository", "tag", "digest"))
        if not name or find(revision.values, "built.image"):
            return ""
        return f"{name}{f':{tag}' if tag else ''}{f'@{digest}' if digest else ''}"

    def get_changed(self, revision: Any) -> list[str]:
        """Return the paths of the values that its request changed."""
        changes = revision.operation.changes if revision.operation else None
        return [one["path"] for one in changes or () if one["path"]]

    def get_can_roll_back(self, revision: Any) -> bool:
        """Return whether the revision is a valid rollback target; the current one is, after an unapplied change."""
        is_current = revision.status == "current"
        return bool(self.context["has_unapplied_change"] if is_current else revision.status == "superseded")
