"""The shapes of the builds API."""

from __future__ import annotations

from django.conf import settings
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.builds import selectors
from services.builds.models import Build, PushTrigger
from services.builds.rules import reports
from services.core.api.values import ValuesField

# A first part without a dot or a port would name a user of Docker Hub.
REGISTRY = r"[a-z0-9-]+((\.[a-z0-9-]+)+(:[0-9]{1,5})?|:[0-9]{1,5})(/[a-z0-9][a-z0-9._-]*)*"
STATES = ["queued", "building", "deploying", "live", "superseded", "failed", "cancelled"]
TRIGGERS = ["install", "change", "manual", "webhook", "poll"]


class BuildSettingsIn(In):
    """The settings to change; the others stay."""

    registry = serializers.RegexField(
        f"^({REGISTRY})?$", max_length=200, required=False, allow_blank=True,
        error_messages={"invalid": "Write it in lowercase and without https://, such as ghcr.io/acme."},
        help_text="Such as ghcr.io/acme. Empty: a registry service on the cluster of each build.",
    )  # fmt: skip
    username = serializers.CharField(max_length=200, required=False, allow_blank=True)
    password = serializers.CharField(max_length=8000, required=False, allow_blank=True)
    insecure = serializers.BooleanField(required=False, help_text="Push by plain HTTP, or with any certificate.")
    mirror = serializers.RegexField(
        f"^((https?://)?{REGISTRY})?$", max_length=200, required=False, allow_blank=True,
        error_messages={"invalid": "Write it like mirror.example.org or http://mirror.example.org:5000."},
        help_text="The registry from which builds read base images.",
    )  # fmt: skip
    variables = serializers.DictField(
        child=serializers.CharField(max_length=4000, allow_blank=True, allow_null=True), required=False,
        help_text="Variables of every build, such as PIP_INDEX_URL. Null removes one.",
    )  # fmt: skip
    memory_gib = serializers.IntegerField(min_value=1, max_value=256, required=False)


class RegistryServiceOut(Out):
    """A service that takes the images of its cluster while no registry is set."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    cluster = serializers.CharField(source="cluster.name")


class BuildSettingsOut(Out):
    """How an organization builds, without secrets."""

    registry = serializers.CharField(allow_blank=True)
    username = serializers.CharField(allow_blank=True)
    has_password = serializers.BooleanField()
    insecure = serializers.BooleanField()
    mirror = serializers.CharField(allow_blank=True)
    variable_names = serializers.ListField(child=serializers.CharField())
    memory_gib = serializers.IntegerField()
    services = RegistryServiceOut(many=True)


class SourceUploadIn(In):
    """A folder to build."""

    archive = serializers.FileField(help_text="A .tar.gz archive of at most 10 MiB.")


class SourceUploadOut(Out):
    """A stored folder; its id goes into the value `source.upload`."""

    id = serializers.UUIDField()
    bytes = serializers.IntegerField()


class DeployIn(In):
    """What to change with the deployment."""

    values = ValuesField(required=False, help_text="A merge patch.")


class DeploymentOut(Out):
    """A build, and what became of its image."""

    id = serializers.UUIDField()
    number = serializers.IntegerField()
    state = serializers.SerializerMethodField()
    trigger = serializers.ChoiceField(TRIGGERS)
    commit = serializers.CharField(allow_blank=True)
    message = serializers.CharField(allow_blank=True)
    ref = serializers.CharField(allow_blank=True)
    builder = serializers.CharField(source="runtime", allow_blank=True)
    image = serializers.SerializerMethodField()
    problem = serializers.SerializerMethodField()
    revision = serializers.SerializerMethodField()
    operation = serializers.UUIDField(source="operation_id", allow_null=True)
    requested_by = serializers.CharField(source="operation.requested_by.email", allow_null=True)
    created_at = serializers.DateTimeField()
    finished_at = serializers.DateTimeField(allow_null=True)

    @extend_schema_field(serializers.ChoiceField(STATES))
    def get_state(self, build: Build) -> str:
        """Return how far it has come."""
        return selectors.state_of(build, self.context["revisions"])

    def get_image(self, build: Build) -> str:
        """Return the image with its digest."""
        return str(build.built.get("image", ""))

    def get_problem(self, build: Build) -> str:
        """Return the line at which the build failed, or why its image did not start."""
        error = build.operation.error if build.operation and self.get_state(build) == "failed" else None
        if build.problem or not error:
            return build.problem
        line = reports.failing_line((error.get("cause") or {}).get("log_tail") or [])
        return f"{error['title']}: {line or error['detail']}"

    def get_revision(self, build: Build) -> int | None:
        """Return the revision to roll back to: the last one that worked with this image."""
        revisions: dict[str, int] = self.context["revisions"]
        return revisions.get(str(build.pk))


class DeploymentLogOut(Out):
    """Lines of a build's log."""

    lines = serializers.ListField(child=serializers.CharField(allow_blank=True))
    next = serializers.IntegerField(help_text="The `after` of the next request.")
    is_complete = serializers.BooleanField()


class DeployOnPushIn(In):
    """How pushes are noticed; what is left out stays."""

    webhook = serializers.BooleanField(required=False)
    poll = serializers.BooleanField(required=False, help_text="Ask the git host every minute.")


class DeployOnPushOut(Out):
    """How pushes are noticed."""

    webhook = serializers.BooleanField()
    poll = serializers.BooleanField()
    webhook_url = serializers.SerializerMethodField()
    polled_at = serializers.DateTimeField(allow_null=True)
    problem = serializers.CharField(allow_blank=True)

    def get_webhook_url(self, trigger: PushTrigger) -> str:
        """Return the URL that the git host calls."""
        return f"{settings.PUBLIC_URL}/api/v1/services/{trigger.service_id}/deploy-on-push/webhook/"


class PushSecretIn(In):
    """Whether to replace the secret."""

    renew = serializers.BooleanField(default=False)


class PushSecretOut(Out):
    """The secret of a webhook."""

    secret = serializers.CharField()


class PushReceiptOut(Out):
    """What a push has started; null if it concerns another branch, is known already, or has to wait."""

    operation = serializers.UUIDField(allow_null=True)
