"""The shapes of the builds API."""

from __future__ import annotations

import re
import ssl
from typing import Any

from django.conf import settings
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.builds import selectors
from services.builds.models import Build, PushTrigger
from services.builds.rules import network, reports
from services.core.api.values import ValuesField

# A first part without a dot or a port would name a user of Docker Hub.
HOST = r"[a-z0-9-]+((\.[a-z0-9-]+)+(:[0-9]{1,5})?|:[0-9]{1,5})"
REGISTRY = rf"{HOST}(/[a-z0-9][a-z0-9._-]*)*"
PROXY = r"https?://([A-Za-z0-9._~%!*+=-]+:[A-Za-z0-9._~%!*+=-]+@)?[A-Za-z0-9.-]+:[0-9]{1,5}/?"
STATES = ["queued", "building", "deploying", "live", "superseded", "failed", "cancelled"]
TRIGGERS = ["install", "change", "manual", "webhook", "poll", "promotion"]


class PullLoginIn(In):
    """A login with which images are read."""

    username = serializers.CharField(max_length=200)
    password = serializers.CharField(max_length=8000)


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
    disk_gib = serializers.IntegerField(
        min_value=0, max_value=100, required=False, help_text="The disk that a build requests of its node. 0: none."
    )
    allow_public = serializers.BooleanField(
        required=False, help_text="Push also to a repository that can be read without a login."
    )
    ca = serializers.CharField(
        max_length=100_000, required=False, allow_blank=True,
        help_text="CA certificates in PEM, which builds, polling and backup jobs trust besides the public ones.",
    )  # fmt: skip
    proxy = serializers.RegexField(
        f"^({PROXY})?$", max_length=1000, required=False, allow_blank=True,
        error_messages={"invalid": "Write it like http://proxy.example.org:3128, and percent-encode a login in it."},
        help_text="The proxy of builds and backup jobs. A login in the URL is never shown again.",
    )  # fmt: skip
    no_proxy = serializers.RegexField(
        r"^[A-Za-z0-9.:/*_, -]*$", max_length=4000, required=False, allow_blank=True,
        error_messages={"invalid": "Write it like .example.org,10.0.0.0/8."},
        help_text="What they reach without the proxy, besides the Services of the cluster.",
    )  # fmt: skip
    logins = serializers.DictField(
        child=PullLoginIn(allow_null=True), required=False,
        help_text="By host: logins for the mirror, base images and the images of apps. Null removes one.",
    )  # fmt: skip

    def validate_ca(self, text: str) -> str:
        """Return the certificates alone."""
        if "PRIVATE KEY-----" in text:
            raise serializers.ValidationError("This contains a private key. Give only the certificates.")
        found = network.certificates_in(text)
        try:
            if text:
                ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=found)
        except ssl.SSLError, ValueError:
            raise serializers.ValidationError("This is not a certificate in PEM.") from None
        return found

    def validate_logins(self, logins: dict[str, Any]) -> dict[str, Any]:
        """Refuse a key that is no host."""
        if not all(len(host) <= 200 and re.fullmatch(HOST, host) for host in logins):
            raise serializers.ValidationError("Name each host in lowercase, without https:// and a path: ghcr.io.")
        return logins


class PullLoginOut(Out):
    """A login with which images are read, without its password."""

    host = serializers.CharField()
    username = serializers.CharField()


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
    disk_gib = serializers.IntegerField()
    allow_public = serializers.BooleanField()
    ca = serializers.CharField(allow_blank=True)
    proxy = serializers.CharField(allow_blank=True, help_text="Without its login.")
    has_proxy_login = serializers.BooleanField()
    no_proxy = serializers.CharField(allow_blank=True)
    pull_logins = PullLoginOut(many=True)
    services = RegistryServiceOut(many=True)


class SourceUploadIn(In):
    """A folder to build."""

    archive = serializers.FileField(help_text="A .tar.gz archive of at most 10 MiB.")


class SourceUploadOut(Out):
    """A stored folder; its id goes into the value `source.upload`."""

    id = serializers.UUIDField()
    bytes = serializers.IntegerField()


class BuildPlanIn(In):
    """A source and the settings of the service that it would become."""

    package = serializers.CharField(max_length=200, default="webapp")
    values = ValuesField(help_text="As for an install, with `source`; with `service`, a merge patch of its values.")
    name = serializers.CharField(required=False, help_text="Of the new service. It is refused as by an install.")
    service = serializers.UUIDField(required=False, help_text="An existing service, in place of `package`.")


class BuildPlanRowOut(Out):
    """One choice of a build plan."""

    title = serializers.CharField()
    value = serializers.CharField()
    file = serializers.CharField(allow_blank=True, help_text="The file that says so. Empty: it is the default.")
    setting = serializers.CharField(allow_blank=True, help_text="The path of the value that changes it.")


class BuildPlanVariableOut(Out):
    """A variable that the source asks for and the values lack."""

    name = serializers.CharField()
    value = serializers.CharField(allow_blank=True)
    is_generated = serializers.BooleanField(help_text="It should be a random secret.")
    file = serializers.CharField()


class BuildPlanOut(Out):
    """How a source would be built and started."""

    commit = serializers.CharField(allow_blank=True)
    rows = BuildPlanRowOut(many=True, help_text="Empty when the portal cannot read the source; a note says why.")
    notes = serializers.ListField(child=serializers.CharField())
    variables = BuildPlanVariableOut(many=True)
    needs = serializers.ListField(
        child=serializers.CharField(), help_text="The paths of the bindings that the source needs, bound or not."
    )
    problem = serializers.CharField(allow_blank=True, help_text="Why the build would fail, and what to change.")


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
