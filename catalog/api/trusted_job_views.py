"""API views that let CI jobs publish without a stored secret."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.permissions import AllowAny
from rest_framework.response import Response

from anywhere.accounts.access import found
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.machines.api.serializers import RunTokenIn, TrustedJobIn
from catalog import access
from catalog.api import serializers as shapes
from catalog.publishing import trusted_jobs


class TrustedJobs(ApiView):
    """The CI jobs that may publish for a provider."""

    is_paged = True

    @extend_schema(operation_id="providers_jobs", responses=page_of(shapes.TrustedJobOut))
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of jobs, the newest first."""
        provider = access.get_provider(request.user, slug)
        return self.page(provider.trusted_jobs.select_related("created_by"), shapes.TrustedJobOut)

    @extend_schema(operation_id="providers_trust_job", request=TrustedJobIn, responses={201: shapes.TrustedJobOut})
    def post(self, request: ApiRequest, slug: str) -> Response:
        """Allow a CI job to publish in your name, as long as you own the organization. Requires an owner."""
        provider = access.get_provider(request.user, slug, to="own")
        job = trusted_jobs.trust(provider, request.user, self.read(TrustedJobIn))
        return self.show(shapes.TrustedJobOut, job, status=201)


class OneTrustedJob(ApiView):
    """One CI job that may publish."""

    @extend_schema(operation_id="providers_show_job", responses=shapes.TrustedJobOut)
    def get(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Return the job."""
        jobs = access.get_provider(request.user, slug).trusted_jobs
        return self.show(shapes.TrustedJobOut, found(jobs.select_related("created_by").filter(pk=id)))

    @extend_schema(operation_id="providers_end_trust", responses={204: None})
    def delete(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Revoke the CI job's right to publish, with immediate effect. Requires an owner."""
        provider = access.get_provider(request.user, slug, to="own")
        trusted_jobs.end_trust(found(provider.trusted_jobs.select_related("provider").filter(pk=id)), request.user)
        return Response(status=204)


class RunToken(ApiView):
    """Token exchange for a CI run."""

    permission_classes = [AllowAny]
    authentication_classes = []
    keep_answers = "no"

    @extend_schema(
        operation_id="providers_run_token",
        request=RunTokenIn,
        responses={201: shapes.PublishTokenOut},
        auth=[],
    )
    def post(self, request: ApiRequest, slug: str) -> Response:
        """Exchange a trusted CI job's OIDC token for a token that can publish for this provider for 15 minutes."""
        row, token = trusted_jobs.exchange(slug, self.read(RunTokenIn)["token"])
        return self.show(shapes.PublishTokenOut, row, status=201, token=token)
