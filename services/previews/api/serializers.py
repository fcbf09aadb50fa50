"""The shapes of the API for previews."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from django.conf import settings
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.clusters.models import Cluster
from anywhere.clusters.rules import admission
from anywhere.clusters.selectors import portal_account
from anywhere.lib.api.serializers import In, Out
from services.previews import actions, selectors
from services.previews.models import Preview, PreviewSettings
from services.projects.api.environment_serializers import (
    MOST_VARIABLES,
    VARIABLES_HELP,
    CopyOptionsIn,
    variables_field,
)
from services.projects.rules.copied_variables import SCOPED_NAME
from services.projects.selectors.copied_apps import holds_in


class PreviewSettingsIn(CopyOptionsIn):
    """All settings of an environment's previews. What is left out gets its default, except the token and variables."""

    enabled = serializers.BooleanField(help_text="Turning previews off removes those that exist.")
    limit = serializers.IntegerField(min_value=1, max_value=50, default=5, help_text="Further pull requests wait.")
    hours = serializers.IntegerField(
        min_value=1, max_value=2160, default=72, help_text="How long after its last commit a preview is removed."
    )
    token = serializers.RegexField(
        r"^[!-~]*$", max_length=500, required=False, allow_blank=True,
        help_text="May set commit statuses on the git host. Without one, the app's access token is tried.",
        error_messages={"invalid": "A token has no spaces and only ASCII characters."},
    )  # fmt: skip
    variables = variables_field(
        f"The previews' own variables. {VARIABLES_HELP} Others stay; null removes one.", allow_null=True
    )
    secret_variables = variables_field("Their own secrets, given like `variables`.", allow_null=True)
    fork_variables = serializers.ListField(
        child=serializers.RegexField(
            rf"^{SCOPED_NAME}$", error_messages={"invalid": "Name each variable NAME or SERVICE/NAME."}
        ),
        required=False,
        max_length=MOST_VARIABLES,
        help_text="The only variables that a fork or a bot gets unless it is trusted, as NAME or SERVICE/NAME.",
    )


class AllowPreviewIn(In):
    """The permission for one commit of a fork or a bot."""

    commit = serializers.RegexField(r"^[0-9a-f]{7,64}$", help_text="The commit that you have read, or its beginning.")
    trusted = serializers.BooleanField(default=False, help_text="Give it the secrets and the data of other previews.")


class PreviewOut(Out):
    """An open pull request, or a closed one whose preview is being removed."""

    id = serializers.UUIDField()
    repository = serializers.CharField()
    number = serializers.IntegerField()
    title = serializers.CharField(allow_blank=True)
    request_url = serializers.CharField(source="url", allow_blank=True)
    commit = serializers.CharField()
    is_fork = serializers.BooleanField()
    is_bot = serializers.BooleanField()
    has_secrets = serializers.BooleanField()
    state = serializers.SerializerMethodField()
    problem = serializers.CharField(allow_blank=True, help_text="Why it waits.")
    report_problem = serializers.CharField(allow_blank=True, help_text="Why the commit does not show its state.")
    environment = serializers.CharField(source="environment.name", default="", allow_blank=True)
    app_url = serializers.SerializerMethodField()
    is_held = serializers.SerializerMethodField(help_text="Work waits for credentials; its environment says which.")
    expires_at = serializers.DateTimeField()

    @extend_schema_field(serializers.ChoiceField(selectors.STATES))
    def get_state(self, preview: Preview) -> str:
        """Return the state of its newest commit."""
        return selectors.state_of(preview)

    def get_app_url(self, preview: Preview) -> str:
        """Return the URL of its app; empty without a domain."""
        return selectors.app_url(preview)

    def get_is_held(self, preview: Preview) -> bool:
        """Return whether it holds back a worker or a release command."""
        return bool(preview.environment and holds_in(preview.environment))


class PreviewVariableOut(Out):
    """A variable that previews get in place of their source's."""

    name = serializers.CharField()
    value = serializers.CharField(allow_blank=True, allow_null=True, help_text="Null for a secret.")


class PreviewOptionsOut(Out):
    """What each preview gets, as in a copy."""

    cluster = serializers.CharField(allow_blank=True, help_text="Its id; empty for the source's.")
    data = serializers.BooleanField()  # type: ignore[assignment]
    data_of = serializers.ListField(child=serializers.CharField())
    empty = serializers.ListField(child=serializers.CharField())
    scrub = serializers.DictField(child=serializers.CharField())
    share = serializers.ListField(child=serializers.CharField())
    secrets = serializers.BooleanField()
    accept_credentials = serializers.BooleanField()
    keep_plans = serializers.BooleanField()


class PreviewsOut(Out):
    """The settings of an environment's previews, and its pull requests."""

    enabled = serializers.BooleanField()
    limit = serializers.IntegerField()
    hours = serializers.IntegerField()
    options = serializers.SerializerMethodField()
    variables = serializers.SerializerMethodField()
    fork_variables = serializers.ListField(child=serializers.CharField())
    has_token = serializers.SerializerMethodField()
    webhook_url = serializers.SerializerMethodField()
    namespace_manifest = serializers.SerializerMethodField()
    results = serializers.SerializerMethodField()

    @extend_schema_field(PreviewOptionsOut)
    def get_options(self, row: PreviewSettings) -> Any:
        """Return the options of the copies."""
        return PreviewOptionsOut({"cluster": row.options.get("cluster", ""), **asdict(actions.options_of(row))}).data

    @extend_schema_field(PreviewVariableOut(many=True))
    def get_variables(self, row: PreviewSettings) -> Any:
        """Return the previews' own variables, by name."""
        variables = sorted(actions.options_of(row).variables.items())
        return [{"name": name, "value": None if variable.is_secret else variable.text} for name, variable in variables]

    def get_has_token(self, row: PreviewSettings) -> bool:
        """Return whether a token for commit statuses is stored."""
        return bool(row.tokens)

    def get_webhook_url(self, row: PreviewSettings) -> str:
        """Return where the git host sends the events of pull requests."""
        return f"{settings.PUBLIC_URL}/api/v1/environments/{row.source_id}/previews/webhook/"

    def get_namespace_manifest(self, row: PreviewSettings) -> str:
        """Return what the cluster's administrator applies, once, so that the portal may delete namespaces it made."""
        cluster = Cluster.objects.defer("inventory").get(pk=row.options.get("cluster") or row.source.cluster_id)
        return admission.for_deleting_namespaces(account) if (account := portal_account(cluster))[1] else ""

    @extend_schema_field(PreviewOut(many=True))
    def get_results(self, row: PreviewSettings) -> Any:
        """Return the pull requests, newest first."""
        rows = () if self.context.get("is_limited") else selectors.previews().filter(settings__source=row.source_id)
        return PreviewOut([one for one in rows if one.environment or selectors.is_wanted(one)], many=True).data


class PreviewReceiptOut(Out):
    """The preview that an event concerns; null for another event or repository."""

    preview = serializers.UUIDField(allow_null=True)
