"""API views for operations."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations import access, actions, registry, selectors
from anywhere.operations.api.serializers import (
    OperationEventOut,
    OperationLineOut,
    OperationMessageOut,
    OperationOut,
    OperationStoryOut,
)
from anywhere.operations.api.stream import page_or_stream, stream
from anywhere.operations.models import READ_ONLY_KINDS, State

PARAMETERS = [
    OpenApiParameter(
        "state", str, enum=["active", *State.values], description="`active` means all that have not ended."
    ),
    *(OpenApiParameter(name, str, description="An id or a name.") for name in ("service", "cluster", "stack")),
    OpenApiParameter("kind", str, enum=[kind for kind in registry.kinds() if kind not in READ_ONLY_KINDS]),
]


class Operations(ApiView):
    """The past and current operations of an organization, newest first."""

    is_paged = True

    @extend_schema(
        operation_id="operations_list",
        parameters=PARAMETERS,
        responses=page_of(OperationOut),
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of operations; preflight, plan and fetch operations are left out."""
        organization = organizations.get_organization(request.user, org, applies_limit=True)
        filters = {one.name: request.query_params.get(one.name, "") for one in PARAMETERS}
        rows = access.within_limit(selectors.list_operations(organization, **filters), request.user)
        return self.page(rows, OperationOut, with_position=True)


class OperationSummaries(ApiView):
    """Summaries of an organization's past and current operations, for lists."""

    is_paged = True

    @extend_schema(
        operation_id="operations_summaries",
        parameters=PARAMETERS,
        responses=page_of(OperationLineOut),
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of operation summaries, newest first; preflight, plan and fetch operations are left out."""
        organization = organizations.get_organization(request.user, org, applies_limit=True)
        filters = {one.name: request.query_params.get(one.name, "") for one in PARAMETERS}
        rows = access.within_limit(selectors.list_operations(organization, **filters), request.user)
        return self.page(rows.defer("input_blob", "steps", "workloads", "result", "memory"), OperationLineOut)


class OperationDetail(ApiView):
    """One operation."""

    @extend_schema(operation_id="operations_show", responses=OperationOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation as it is now."""
        return self.show(OperationOut, access.get_operation(request.user, id), with_position=True)


class OperationCancel(ApiView):
    """Asking an operation to stop."""

    @extend_schema(operation_id="operations_cancel", request=EmptyIn, responses=OperationOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Cancel the operation, or ask it to stop if it is running; 409 if it has already ended."""
        operation = access.get_operation(request.user, id, to="operate")
        if operation.kind not in (*access.OPERATOR_KINDS, *READ_ONLY_KINDS):
            organizations.require(request.user, operation.organization_id, "change")
        self.read(EmptyIn)
        return self.show(OperationOut, actions.cancel(operation, request.user))


EVENTS_DESCRIPTION = """\
Return the events of an operation after `after`.

With `Accept: application/json` this is a page of those that are there. With `Accept: text/event-stream`, also when the
header is left out, it is a stream of server-sent events that stays open. Each has its `seq` as `id`, its kind as
`event` (`state`, `step`, `workload`, `log`, `done`) and, as `data`, the JSON that the page has in `results`. The last
event is `end`. A client whose connection was cut asks again with the last `id` in the header `Last-Event-ID`.
"""


class OperationEvents(ApiView):
    """The events of an operation as a page of JSON."""

    @extend_schema(
        operation_id="operations_events",
        description=EVENTS_DESCRIPTION,
        parameters=[
            OpenApiParameter("after", int, description="The `seq` of the last event received."),
            OpenApiParameter(
                "limit",
                int,
                description="The maximum number of events per page, 500 by default; a stream has no limit.",
            ),
        ],
        responses={(200, "application/json"): OperationStoryOut, (200, "text/event-stream"): OperationMessageOut},
    )
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the events after `after`."""
        operation = access.get_operation(request.user, id)
        after = int(request.query_params.get("after") or 0)
        limit = int(request.query_params.get("limit") or selectors.MAX_EVENTS)
        found = selectors.events_after(operation, after, max(1, min(limit, selectors.MAX_EVENTS)))
        return Response({"results": OperationEventOut(found, many=True).data})


events = page_or_stream(OperationEvents, stream)
