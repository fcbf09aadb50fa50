"""API views for service accounts; all need an owner."""

from __future__ import annotations

from typing import Any
from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts import access
from anywhere.clusters.access import get_cluster_by_name
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.machines import actions, selectors
from anywhere.machines.api.serializers import (
    NewScopedTokenOut,
    ScopedTokenIn,
    ScopedTokenOut,
    ServiceAccountIn,
    ServiceAccountJobIn,
    ServiceAccountJobOut,
    ServiceAccountOut,
)
from anywhere.machines.models import ServiceAccount


def _get_account(request: ApiRequest, id: UUID) -> ServiceAccount:
    return access.get_row(selectors.service_accounts(), request.user, id, to="own")


def _with_cluster_id(account: ServiceAccount, body: dict[str, Any]) -> dict[str, Any]:
    cluster = body.pop("cluster", None)
    return body | {"cluster_id": cluster and get_cluster_by_name(account.organization, str(cluster)).pk}


class ServiceAccounts(ApiView):
    """The service accounts of an organization."""

    is_paged = True
    ordering = ("name",)

    @extend_schema(operation_id="service_accounts_list", responses=page_of(ServiceAccountOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of service accounts, by name."""
        organization = access.get_organization(request.user, org, to="own")
        return self.page(selectors.service_accounts().filter(organization=organization), ServiceAccountOut)

    @extend_schema(operation_id="service_accounts_create", request=ServiceAccountIn, responses={201: ServiceAccountOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Create a service account."""
        organization = access.get_organization(request.user, org, to="own")
        account = actions.create_account(organization, request.user, **self.read(ServiceAccountIn))
        return self.show(ServiceAccountOut, _get_account(request, account.pk), status=201)


class OneServiceAccount(ApiView):
    """One service account."""

    @extend_schema(operation_id="service_accounts_show", responses=ServiceAccountOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the service account."""
        return self.show(ServiceAccountOut, _get_account(request, id))

    @extend_schema(operation_id="service_accounts_delete", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Delete the service account with its tokens and CI jobs. Its services stay."""
        actions.delete_account(_get_account(request, id), request.user)
        return Response(status=204)


class ScopedTokens(ApiView):
    """The tokens of a service account."""

    keep_answers = "sealed"

    @extend_schema(
        operation_id="service_accounts_create_token", request=ScopedTokenIn, responses={201: NewScopedTokenOut}
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Create and return a token."""
        account = _get_account(request, id)
        row, token = actions.create_token(account, request.user, **_with_cluster_id(account, self.read(ScopedTokenIn)))
        return self.show(NewScopedTokenOut, row, status=201, token=token)


class OneScopedToken(ApiView):
    """One token of a service account."""

    @extend_schema(operation_id="service_accounts_show_token", responses=ScopedTokenOut)
    def get(self, request: ApiRequest, id: UUID, token: UUID) -> Response:
        """Return the token's name, rights and timestamps."""
        return self.show(ScopedTokenOut, access.found(_get_account(request, id).user.api_tokens.filter(pk=token)))

    @extend_schema(operation_id="service_accounts_revoke_token", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID, token: UUID) -> Response:
        """Revoke the token."""
        account = _get_account(request, id)
        actions.revoke_token(account, request.user, access.found(account.user.api_tokens.filter(pk=token)))
        return Response(status=204)


class ServiceAccountJobs(ApiView):
    """The CI jobs of a service account."""

    @extend_schema(
        operation_id="service_accounts_trust_job", request=ServiceAccountJobIn, responses={201: ServiceAccountJobOut}
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Let a CI job act as the service account without a stored secret."""
        account = _get_account(request, id)
        job = actions.trust_job(account, request.user, **_with_cluster_id(account, self.read(ServiceAccountJobIn)))
        return self.show(ServiceAccountJobOut, job, status=201)


class OneServiceAccountJob(ApiView):
    """One CI job of a service account."""

    @extend_schema(operation_id="service_accounts_show_job", responses=ServiceAccountJobOut)
    def get(self, request: ApiRequest, id: UUID, job: UUID) -> Response:
        """Return the job."""
        return self.show(ServiceAccountJobOut, access.found(_get_account(request, id).jobs.filter(pk=job)))

    @extend_schema(operation_id="service_accounts_end_trust", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID, job: UUID) -> Response:
        """Remove the job, and revoke the tokens of its runs."""
        actions.end_trust(access.found(_get_account(request, id).jobs.filter(pk=job)), request.user)
        return Response(status=204)
