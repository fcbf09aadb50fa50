"""API endpoints for installed services."""

from __future__ import annotations

from typing import Any
from uuid import UUID

from django.db.models import QuerySet
from django.utils import timezone
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.clusters import access as clusters
from anywhere.clusters.models import Cluster
from anywhere.lib import helm_yaml
from anywhere.lib.api.faults import CONTENT_TYPE
from anywhere.lib.api.keyset import KeysetPages
from anywhere.lib.api.pagination import CursorPages
from anywhere.lib.api.parsers import MergePatchParser, StrictJSONParser
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView, GenerationView
from anywhere.operations.api.serializers import OperationOut
from catalog import access as catalog
from catalog.models import PackageKind
from services.core import access
from services.core.actions import service_choices, service_requests, stack_requests
from services.core.actions.preconditions import require_unchanged
from services.core.api.serializers.changes import (
    ChangedMeanwhileOut,
    ChangeIn,
    PatchIn,
    PlanIn,
    ProvidedVariablesOut,
    RemovalOut,
    RevisionOut,
    RollbackIn,
    ScaleIn,
    SizesOut,
    SuspendIn,
    UninstallIn,
    ValuesOut,
)
from services.core.api.serializers.connecting import ConnectOut, RevealIn, RevealOut
from services.core.api.serializers.details import ServiceOut
from services.core.api.serializers.installs import BindableOut, InstallIn, NamesIn, NamesOut, PreflightIn, RetryIn
from services.core.api.serializers.observing import (
    ObjectsOut,
    ProceduresOut,
    ServiceEventsOut,
    ServiceNodesOut,
    SwitchedOffOut,
)
from services.core.api.serializers.overviews import ProviderPackageOut
from services.core.api.serializers.summaries import ServiceSummaryOut
from services.core.live import connection, nodes, uninstall_preview, variables
from services.core.models import Revision, Service, ServiceState, Verdict
from services.core.rules.network.domains import with_name_below
from services.core.selectors import (
    availability,
    bindings,
    effective_values,
    name_suggestions,
    provider_packages,
    service_details,
    service_lists,
)

ALLOWED = {  # allowed values of the query parameters that have choices
    "verdict": Verdict.values,
    "offers": list(service_lists.OFFERS),
    "state": [*ServiceState.values, "all"],
    "sort": [sign + name for name in service_lists.SORTS for sign in ("", "-")],
}
FILTERS = {
    "cluster": "Name or id.",
    "package": "Name.",
    "verdict": "The health status.",
    "category": "Category of the package, such as `databases`.",
    "namespace": "Name.",
    "stack": "Name or id.",
    "label": "`name=value`, or a name alone for any value. Filters on different labels must all match.",
    "state": "`present` when left out.",
    "offers": "What the service can have.",
    "q": "Words that must all be found in the names of service, package, cluster, stack or namespace.",
}
QUERY = [
    *(
        OpenApiParameter(name, str, many=True, enum=ALLOWED.get(name), description=f"{help_text} May be repeated.")
        for name, help_text in FILTERS.items()
    ),
    OpenApiParameter(
        "sort",
        str,
        enum=ALLOWED["sort"],
        description="`severity` is worst first, `age` newest first; `-` reverses the order.",
    ),
]
IF_MATCH = OpenApiParameter(
    "If-Match",
    str,
    OpenApiParameter.HEADER,
    description="The ETag of the service or of its values as you saw them, or the generation in quotes. When the "
    "service was changed since, the response is 412 and lists the changes. Without the header the request is "
    "unconditional.",
)
ACCEPTED = {202: OperationOut, (412, CONTENT_TYPE): ChangedMeanwhileOut}


class Services(ApiView):
    """The services of an organization."""

    is_paged = True

    @extend_schema(operation_id="services_list", parameters=QUERY, responses=page_of(ServiceOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of services, newest first unless `sort` says otherwise."""
        rows, pages = _filtered_services(request, org, "age")
        return self.page(service_details.with_related(rows), ServiceOut, pages=pages)

    @extend_schema(operation_id="services_install", request=InstallIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return the operation that installs the service."""
        organization = organizations.get_organization(request.user, org, to="change", applies_limit=True)
        body = self.read(InstallIn)
        cluster = clusters.get_cluster_by_name(organization, body["cluster"])
        version = catalog.get_chart(request.user, organization, body["package"], body.get("version", ""))
        namespace = body.get("namespace") or access.only_namespace(request.user, organization)
        namespace = namespace or name_suggestions.namespace_for(cluster, body["name"], version.package)
        values = body.get("values") or {}
        if body.get("use_app_domain"):
            below = cluster.app_domain, cluster.app_issuer
            values = with_name_below(*below, version.definition, values, body["name"], namespace)
        _, operation = service_requests.request_install(
            organization,
            request.user,
            cluster=cluster,
            version=version,
            name=body["name"],
            namespace=namespace,
            plan=body.get("plan"),
            values=values,
            hook_seconds=body.get("hook_seconds"),
            labels=body.get("labels"),
            is_managed=body.get("managed", False),
        )
        return self.accepted(OperationOut(operation).data)


class ServiceSummaries(ApiView):
    """The services of an organization as lists show them."""

    is_paged = True

    @extend_schema(operation_id="services_summaries", parameters=QUERY, responses=page_of(ServiceSummaryOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of service summaries, worst health first unless `sort` says otherwise."""
        rows, pages = _filtered_services(request, org, "severity")
        found = pages.paginate_queryset(rows.values(*service_lists.COLUMNS), request, self)
        return pages.get_paginated_response(service_lists.summaries(found))


def _filtered_services(request: ApiRequest, org: str, sort: str) -> tuple[QuerySet[Service], KeysetPages]:
    """Return the services that match the query, and a paginator for the requested order."""
    organization = organizations.get_organization(request.user, org, applies_limit=True)
    given = {name: [text for text in texts if text] for name, texts in request.query_params.lists()}
    for cluster in given.get("cluster", ()):
        clusters.check_filter(organization, cluster)
    for package in given.get("package", ()):
        catalog.check_filter(request.user, package)
    filters = {name: given[name] for name in FILTERS if name in given}
    rows = organizations.within_limit(service_lists.services(organization, **filters), request.user)
    return rows, KeysetPages(service_lists.order((given.get("sort") or [sort])[-1]))


class Names(ApiView):
    """Name suggestions and checks for use while the user types."""

    keep_answers = "no"

    @extend_schema(operation_id="services_names", request=NamesIn, responses=NamesOut)
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return a suggested name and any problems with the given name and namespace."""
        organization = organizations.get_organization(request.user, org, applies_limit=True)
        body, limit = self.read(NamesIn), organizations.limit_of(request.user, organization)
        if limit is None:
            return self.show(NamesOut, name_suggestions.suggest_names(organization, **body))
        if not limit.since:  # a token may leave cluster or namespace open
            organizations.check_unlimited(request.user, organization)
        return self.show(NamesOut, name_suggestions.suggest_names_within(limit, organization, body))


class Bindable(ApiView):
    """The services that a new service can be bound to."""

    @extend_schema(
        operation_id="services_bindable",
        parameters=[
            *(OpenApiParameter(name, str, required=True) for name in ("cluster", "namespace")),
            OpenApiParameter("scope", str, enum=["namespace", "cluster"], description="`namespace` when left out."),
        ],
        responses=BindableOut(many=True),
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return the services that publish a binding, in the namespace or, with `scope=cluster`, the whole cluster."""
        organization = organizations.get_organization(request.user, org, applies_limit=True)
        where = [request.query_params.get(name, "") for name in ("cluster", "namespace")]
        is_wide = request.query_params.get("scope") == "cluster"
        if limit := organizations.limit_of(request.user, organization):
            cluster = clusters.get_cluster_by_name(organization, where[0])
            organizations.check_place(request.user, organization, cluster.pk, where[1])
            is_wide = is_wide and not limit.namespace
        offered = (bindings.bindable_on_cluster if is_wide else bindings.bindable)(organization, *where)
        return Response(BindableOut(offered, many=True).data)


class Preflight(ApiView):
    """Whether a package fits on clusters."""

    is_read_only = True

    @extend_schema(operation_id="services_preflight", request=PreflightIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return the preflight operation; its result has the findings for each cluster."""
        organization = organizations.get_organization(request.user, org, applies_limit=True)
        body = self.read(PreflightIn)
        found = Cluster.objects.filter(organization=organization).exclude(state__in=("removed", "removing"))
        if body.get("clusters"):
            found = found.filter(pk__in=body["clusters"])
        version = catalog.get_offered(
            request.user, catalog.get_package(request.user, body["package"], organization), body.get("version", "")
        )
        where = list(organizations.within_limit(found, request.user)[:50])
        if limit := organizations.limit_of(request.user, organization):
            body["namespace"] = body.get("namespace") or limit.namespace
            organizations.check_place(request.user, organization, limit.cluster_id, body["namespace"])
        access.check_preview(request.user, organization, body.get("values"), version)
        if version.package.kind == PackageKind.STACK:
            operation = stack_requests.request_preflight(
                organization, request.user, wanted=stack_requests.stack_choice(version, body), clusters=where
            )
            return self.accepted(OperationOut(operation).data)
        operation = service_requests.request_preflight(
            organization,
            request.user,
            version=version,
            plan=body.get("plan"),
            values=body.get("values") or {},
            name=body.get("name", ""),
            namespace=body.get("namespace", ""),
            clusters=where,
        )
        return self.accepted(OperationOut(operation).data)


class ServiceDetail(GenerationView):
    """One service."""

    keyed_methods = ("PATCH",)
    parser_classes = (StrictJSONParser, MergePatchParser)

    @extend_schema(operation_id="services_show", responses=ServiceOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the service."""
        service = access.get_service(request.user, id)
        usual = service_details.usual_seconds(service.operation) if service.operation else None
        to, by = bindings.bound_to(service), bindings.bound_by(service)
        up = availability.availability(service, timezone.now())
        self.generation = service.generation
        return self.show(ServiceOut, service, usual_seconds=usual, bound_to=to, bound_by=by, availability=up)

    @extend_schema(operation_id="services_patch", request=PatchIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that changes what the body names, and leaves everything else as it is."""
        service = access.get_service(request.user, id, to="change")
        body = _with_version(request, service, self.read(PatchIn)) | {"merge": True}
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_change(service, request.user, body)
        return self.accepted(OperationOut(operation).data)


class ServiceSizes(ApiView):
    """The sizes to ask the user about before switching plans."""

    @extend_schema(
        operation_id="services_sizes",
        parameters=[OpenApiParameter("plan", str, required=True), OpenApiParameter("version", str)],
        responses=SizesOut,
    )
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the sizes in the service's custom values that override a plan."""
        service = access.get_service(request.user, id)
        version = _with_version(request, service, {"version": request.query_params.get("version")})["version"]
        found = service_choices.sizes_overriding_plan(
            service, version or service.version, request.query_params.get("plan", "")
        )
        return self.show(SizesOut, {"results": [one.as_dict() for one in found]})


class ServicePlan(ApiView):
    """What a change would do."""

    is_read_only = True

    @extend_schema(operation_id="services_plan", request=PlanIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the plan operation; its result has the changes and refusals."""
        service = access.get_service(request.user, id)
        body = _with_version(request, service, self.read(PlanIn))
        access.check_preview(request.user, service.organization, body.get("values"), body.get("version"), service)
        return self.accepted(OperationOut(service_requests.request_plan(service, request.user, body)).data)


def _with_version(request: ApiRequest, service: Any, body: dict[str, Any]) -> dict[str, Any]:
    """Return the body with `version` resolved to its row; a withdrawn version is allowed only if the service has it."""
    if body.get("version"):
        find = catalog.get_version if body["version"] == service.version.version else catalog.get_offered
        body["version"] = find(request.user, service.package, body["version"])
    return body


class ServiceChange(GenerationView):
    """A change of values, plan or version."""

    @extend_schema(operation_id="services_change", request=ChangeIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that changes the service."""
        service = access.get_service(request.user, id, to="change")
        body = _with_version(request, service, self.read(ChangeIn))
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_change(service, request.user, body)
        return self.accepted(OperationOut(operation).data)


class ServiceRollback(GenerationView):
    """Rolling back to a revision."""

    @extend_schema(operation_id="services_rollback", request=RollbackIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the rollback operation."""
        service = access.get_service(request.user, id, to="change")
        number = self.read(RollbackIn)["revision"]
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_rollback(service, request.user, number)
        return self.accepted(OperationOut(operation).data)


class ServiceScale(GenerationView):
    """Scaling."""

    @extend_schema(operation_id="services_scale", request=ScaleIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that scales the service."""
        service = access.get_service(request.user, id, to="operate")
        body = self.read(ScaleIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_scale(service, request.user, body.get("component"), body["replicas"])
        return self.accepted(OperationOut(operation).data)


class ServiceRetry(GenerationView):
    """Applying the desired state again."""

    @extend_schema(operation_id="services_retry", request=RetryIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that applies the service's desired state again."""
        service = access.get_service(request.user, id, to="operate")
        body = self.read(RetryIn)
        if body.get("ways"):
            organizations.require(request.user, service.organization_id, "change")
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_retry(
                service, request.user, body.get("ways", []), body.get("hook_seconds")
            )
        return self.accepted(OperationOut(operation).data)


class ServiceRestart(GenerationView):
    """A rolling restart."""

    @extend_schema(operation_id="services_restart", request=EmptyIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that replaces the service's pods and waits until they are ready."""
        service = access.get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_restart(service, request.user)
        return self.accepted(OperationOut(operation).data)


class ServiceSuspend(GenerationView):
    """Suspending."""

    @extend_schema(operation_id="services_suspend", request=SuspendIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that stops the service's pods and schedules; its data and address stay."""
        service = access.get_service(request.user, id, to="operate")
        body = self.read(SuspendIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_suspend(service, request.user, **body)
        return self.accepted(OperationOut(operation).data)


class ServiceResume(GenerationView):
    """Resuming."""

    @extend_schema(operation_id="services_resume", request=EmptyIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that starts a suspended service again and waits until it is ready."""
        service = access.get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_resume(service, request.user)
        return self.accepted(OperationOut(operation).data)


class ServiceProcedures(ApiView):
    """The procedures that can be run on a service."""

    @extend_schema(operation_id="services_procedures", responses=ProceduresOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the procedures of the service's package."""
        service = access.get_service(request.user, id)
        settings = service_details.switched_off(service, "procedures")
        off = SwitchedOffOut.rows(settings, service_details.procedures_of_bound_store(service))
        return self.show(ProceduresOut, {"results": service_details.procedures(service), "switched_off": off})


class ServiceProcedure(GenerationView):
    """A procedure of the package."""

    @extend_schema(operation_id="services_run", request=EmptyIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID, name: str) -> Response:
        """Return the operation that runs the procedure."""
        service = access.get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_procedure(service, request.user, name)
        return self.accepted(OperationOut(operation).data)


class ServiceNodes(ApiView):
    """The pods of a service."""

    @extend_schema(operation_id="services_nodes", responses=ServiceNodesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return each pod with its role and replication lag, queried live."""
        service = access.get_service(request.user, id)
        return self.show(ServiceNodesOut, {"results": nodes.read_nodes(service)})


class ServiceUninstall(GenerationView):
    """Uninstalling."""

    @extend_schema(operation_id="services_removal", responses=RemovalOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return what an uninstall would delete and what it would keep, read live from the cluster."""
        service = access.get_service(request.user, id)
        return self.show(RemovalOut, uninstall_preview.preview_uninstall([service]))

    @extend_schema(operation_id="services_uninstall", request=UninstallIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that uninstalls the service."""
        service = access.get_service(request.user, id, to="change")
        body = self.read(UninstallIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = service_requests.request_uninstall(service, request.user, **body)
        return self.accepted(OperationOut(operation).data)


class ServiceValues(ApiView):
    """The values of a service."""

    @extend_schema(operation_id="services_values", responses=ValuesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the values; secrets are masked."""
        service = access.get_service(request.user, id)
        merged, facts = effective_values.masked_merged(service), service.cluster_facts
        self.generation = service.generation
        return Response(
            {
                "values": effective_values.masked_values(service),
                "merged_yaml": helm_yaml.to_yaml(merged),
                "cluster_values": effective_values.cluster_values(service.version, service.values, facts),
                "has_outdated_cluster_settings": effective_values.current_facts(service) != facts,
                "defaults": service.version.values,
                "schema": service.version.schema,
                "version": service.version.version,
                "plan": service.plan,
                "volumes": service_details.volume_sizes(service),
            }
        )


class ServiceProvidedVariables(ApiView):
    """The variables that an app or a job gets besides its own."""

    @extend_schema(operation_id="services_provided_variables", responses=ProvidedVariablesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the names of the built-in variables and of those of bindings, as they were last applied."""
        service = access.get_service(request.user, id)
        return self.show(ProvidedVariablesOut, {"results": variables.read_provided(service)})


class ServiceConnect(ApiView):
    """How to connect to a service."""

    @extend_schema(operation_id="services_connect", responses=ConnectOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return endpoints and snippets; no credentials."""
        service = access.get_service(request.user, id)
        return self.show(ConnectOut, connection.describe(service, request.user))


class ServiceReveal(ApiView):
    """The credentials of a service."""

    keep_answers = "no"

    @extend_schema(operation_id="services_reveal", request=RevealIn, responses=RevealOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the credentials; the request is audited."""
        service = access.get_service(request.user, id, to="reveal")
        body = self.read(RevealIn)
        answer = Response({"credentials": connection.reveal(service, request.user, body["user"], body["database"])})
        answer["Cache-Control"] = "no-store"
        return answer


class ServiceEvents(ApiView):
    """What happened to a service."""

    is_compressed = True

    @extend_schema(operation_id="services_events", responses=ServiceEventsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the last events, newest first."""
        service = access.get_service(request.user, id)
        return self.show(ServiceEventsOut, {"results": service_details.events(service)})


class ServiceHistory(ApiView):
    """The revisions of a service."""

    is_paged = True
    ordering = ("-number",)

    @extend_schema(operation_id="services_history", responses=page_of(RevisionOut))
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the revisions, newest first."""
        service = access.get_service(request.user, id)
        rows = Revision.objects.filter(service=service).select_related("version", "requested_by", "operation")
        rows = rows.defer("secrets_blob", "operation__input_blob")
        return self.page(rows, RevisionOut, has_unapplied_change=effective_values.has_unapplied_change(service))


class ServiceObjects(ApiView):
    """The Kubernetes objects of a service."""

    is_compressed = True

    @extend_schema(operation_id="services_objects", responses=ObjectsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return workloads, pods and volumes as last observed."""
        service = access.get_service(request.user, id)
        return Response({**service_details.objects(service), "observed_at": service.observed_at})


class ProviderPackages(ApiView):
    """The packages of a provider: installs by version, health, failed operations and their causes."""

    is_paged = True
    ordering = ("name",)

    @extend_schema(operation_id="providers_packages", responses=page_of(ProviderPackageOut))
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of packages, by name."""
        provider, pages = catalog.get_provider(request.user, slug), CursorPages()
        found = pages.paginate_queryset(provider_packages.packages(provider), request, self)
        rows = provider_packages.provider_packages(provider, found or [])
        return pages.get_paginated_response(ProviderPackageOut(rows, many=True).data)
