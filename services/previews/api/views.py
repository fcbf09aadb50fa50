"""API views for previews."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import extend_schema
from rest_framework.permissions import AllowAny
from rest_framework.response import Response

from anywhere.accounts import access
from anywhere.lib.api.views import ApiRequest, ApiView
from services.builds.api.serializers import PushSecretIn, PushSecretOut
from services.builds.api.views import signed_event
from services.previews import actions, operations, selectors
from services.previews.api import serializers as shapes
from services.previews.models import PreviewSettings
from services.previews.rules import events
from services.projects.access import get_environment


class Previews(ApiView):
    """The previews that are copied from an environment."""

    @extend_schema(operation_id="previews_get", responses=shapes.PreviewsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the settings and the pull requests. Who is limited to one place gets no pull requests."""
        source = get_environment(request.user, id)
        limit = access.limit_of(request.user, source.project.organization_id)
        return self.show(shapes.PreviewsOut, selectors.settings_of(source), is_limited=bool(limit))

    @extend_schema(operation_id="previews_set", request=shapes.PreviewSettingsIn, responses=shapes.PreviewsOut)
    def put(self, request: ApiRequest, id: UUID) -> Response:
        """Turn previews on or off. They are then made in the caller's name."""
        source, body = get_environment(request.user, id, to="change"), self.read(shapes.PreviewSettingsIn)
        return self.show(shapes.PreviewsOut, actions.save_settings(source, request.user, body))


class PreviewSecret(ApiView):
    """The secret of the webhook for pull requests."""

    keep_answers = "sealed"

    @extend_schema(operation_id="previews_webhook_secret", request=PushSecretIn, responses=PushSecretOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the secret, and write an audit entry."""
        source, body = get_environment(request.user, id, to="change"), self.read(PushSecretIn)
        return self.show(PushSecretOut, {"secret": actions.reveal_secret(source, request.user, renew=body["renew"])})


class PreviewWebhook(ApiView):
    """Where a git host reports pull requests."""

    authentication_classes = []
    permission_classes = [AllowAny]
    keep_answers = "no"

    @extend_schema(
        operation_id="previews_webhook", request=OpenApiTypes.OBJECT, responses=shapes.PreviewReceiptOut, auth=[]
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Record a pull request of GitHub, GitLab or Gitea, with the header X-Hub-Signature-256 or X-Gitlab-Token."""
        row = PreviewSettings.objects.filter(source=id, enabled=True).first()
        pull_request = events.pull_request(request.headers, signed_event(request, row.secret if row else ""))
        preview = actions.notice(row, pull_request) if row and pull_request else None
        if preview:
            operations.queue(preview)
        return self.show(shapes.PreviewReceiptOut, {"preview": preview and preview.pk})


class AllowPreview(ApiView):
    """The permission for a pull request from a fork or a bot."""

    has_etag = False  # the body names the commit that was seen

    @extend_schema(operation_id="previews_allow", request=shapes.AllowPreviewIn, responses=shapes.PreviewOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Let the request's newest commit run. Each further commit needs a permission of its own."""
        preview = access.get_row(selectors.previews(), request.user, id, to="change")
        access.check_person(request.user)
        body = self.read(shapes.AllowPreviewIn)
        actions.allow(preview, request.user, body["commit"], is_trusted=body["trusted"])
        return self.show(shapes.PreviewOut, preview)
