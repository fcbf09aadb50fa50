"""The shapes of the backups API."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from anywhere.operations.api.serializers import OperationOut
from services.backups.models import RepositoryMethod
from services.core.api.values import ValuesField

NAME = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
COMMAND = r"^[!-~][ -~\n]*$"
KEY = r"^[!-~]+$"


class BackupStorageIn(In):
    """Either an object store service, whose present credentials are read, or any S3 bucket."""

    service = serializers.UUIDField(required=False)
    endpoint = serializers.RegexField(r"^https?://[A-Za-z0-9.:\[\]-]+/?$", max_length=300, required=False)
    bucket = serializers.RegexField(r"^[a-z0-9][a-z0-9.-]+$", max_length=63, required=False)
    region = serializers.RegexField(r"^[A-Za-z0-9-]+$", max_length=40, required=False)
    access_key_id = serializers.RegexField(KEY, max_length=256, required=False)
    secret_access_key = serializers.RegexField(KEY, max_length=256, required=False)
    role = serializers.RegexField(
        r"^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$", max_length=600, required=False,
        help_text="In place of the keys: the ARN of an AWS role that pods assume with a token of their cluster.",
        error_messages={"invalid": "This has to be the ARN of a role, which begins with arn:aws:iam."},
    )  # fmt: skip
    is_moved = serializers.BooleanField(default=False, help_text="The existing backups were copied to this bucket.")


class TryBackupStorageIn(BackupStorageIn):
    """A storage, and where to try it from."""

    cluster = serializers.UUIDField(
        required=False, help_text="By default that of the object store service, else the oldest one that answers."
    )


class BackupStorageOut(Out):
    """Where the organization's backups go; all is empty while there is no storage."""

    endpoint = serializers.CharField(allow_blank=True)
    bucket = serializers.CharField(allow_blank=True)
    region = serializers.CharField(allow_blank=True)
    role = serializers.CharField(allow_blank=True, required=False, help_text="Empty with access keys.")


class RecoveryKeyOut(Out):
    """The key that opens the backups without the portal."""

    recovery_key = serializers.CharField()


class BackupScheduleIn(In):
    """Whether backups are scheduled."""

    enabled = serializers.BooleanField()
    schedule = serializers.RegexField(
        r"^[!-~][ -~]*$",
        max_length=100,
        required=False,
        help_text="Cron, in UTC. Defaults to the current schedule, or to nightly.",
    )


class BackupHooksIn(In):
    """Shell commands that run with the image, variables and Secrets of a container. $HOST is the service's address."""

    export_command = serializers.RegexField(COMMAND, max_length=4000, help_text="Writes the data to standard output.")
    import_command = serializers.RegexField(COMMAND, max_length=4000, help_text="Loads standard input into $HOST.")
    container = serializers.RegexField(
        NAME, max_length=63, required=False, help_text="The export replaces only its volumes. By default, all."
    )


class BackupHooksOut(Out):
    """The hooks that a person has set; all is empty without them."""

    export_command = serializers.CharField(source="export", default="", allow_blank=True)
    import_command = serializers.CharField(source="import", default="", allow_blank=True)
    container = serializers.CharField(default="", allow_blank=True)


class PlanRestoreIn(In):
    """By default the newest backup is restored, on the cluster of the old service."""

    cluster = serializers.UUIDField(required=False)
    namespace = serializers.RegexField(NAME, max_length=63, required=False)
    at = serializers.DateTimeField(
        required=False,
        help_text="Restore the newest backup up to this time; with a WAL archive, exactly this point in time.",
    )
    values = ValuesField(required=False, help_text="A merge patch over the values that it inherits.")


class RestoreBackupIn(PlanRestoreIn):
    """The new service. By default it is beside the old one, and has the newest backup."""

    name = serializers.RegexField(NAME, max_length=53)


class ReplacedValueOut(Out):
    """A value of the old service that the new one does not get, or gets changed."""

    path = serializers.CharField()
    reason = serializers.CharField()


class RestorePlanOut(Out):
    """How the new service would differ from the old one."""

    replaced = ReplacedValueOut(many=True)
    notes = serializers.ListField(child=serializers.CharField(), help_text="What its data lacks, and what both share.")


class VolumeBackupStatusOut(Out):
    """Whether a service's volumes are backed up."""

    state = serializers.ChoiceField(choices=["on", "off", "no_storage", "unsupported"])
    detail = serializers.CharField(allow_blank=True, help_text="Why it is unsupported; when it is on, what is wrong.")
    schedule = serializers.CharField(allow_blank=True, help_text="Cron, in UTC.")
    last_at = serializers.DateTimeField(allow_null=True)
    note = serializers.CharField(required=False, allow_blank=True, help_text="What its backups leave out.")
    is_continuous = serializers.BooleanField(
        required=False, help_text="Point-in-time recovery is supported. Turning backups on or off restarts the servers."
    )


class VolumeBackupOut(Out):
    """The backup of one volume. After a test restore, `counted` or `problem` says how that ended."""

    snapshot = serializers.CharField(help_text="Its ID in restic, or in the archive.")
    volume = serializers.CharField(source="repository.volume", help_text="Or Export, the output of hooks, or Archive.")
    method = serializers.ChoiceField(RepositoryMethod.choices, source="repository.method", required=False)
    folder = serializers.CharField(source="repository.folder", help_text="Its repository in the bucket.")
    taken_at = serializers.DateTimeField()
    bytes = serializers.IntegerField()
    drilled_at = serializers.DateTimeField(allow_null=True)
    counted = serializers.CharField(allow_blank=True)
    problem = serializers.CharField(allow_blank=True)
    is_verified = serializers.BooleanField(
        required=False, help_text="A server started on it and answered. Otherwise the test restore has only read it."
    )
    warnings = serializers.ListField(child=serializers.CharField(), required=False, help_text="What its export lacks.")
    holds = serializers.DictField(
        child=serializers.IntegerField(),
        required=False,
        help_text="The minimum that a test restore has to count, by unit.",
    )


class RestoreWindowOut(Out):
    """A time range in which point-in-time recovery is possible. The last one ends at its latest check."""

    start = serializers.DateTimeField()
    end = serializers.DateTimeField()


class VolumeBackupsOut(Out):
    """The newest 200 backups as the storage last listed them, and the latest backup or test restore requested."""

    status = VolumeBackupStatusOut()
    results = VolumeBackupOut(many=True)
    operation = OperationOut(allow_null=True)
    takes_hooks = serializers.BooleanField(required=False, help_text="Hooks can be set for it.")
    windows = RestoreWindowOut(many=True, required=False)
    is_recorded = serializers.BooleanField(required=False, help_text="Another portal can recover its backups.")
    is_simulated = serializers.BooleanField(required=False, help_text="They go to a simulated storage.")
    can_download = serializers.BooleanField(required=False, help_text="Its data has a portable format.")
