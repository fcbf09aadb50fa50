"""API views for the topics of a service; the report `databases` lists them."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core.access import get_service
from services.logins.api import topic_serializers as shapes
from services.logins.topics import actions, live

RECORDS = [
    OpenApiParameter("name", str, required=True, description="The topic."),
    OpenApiParameter("partition", int, description="By default, the first three that were written to."),
    OpenApiParameter("count", int, description="How many of each partition: by default 10, and at most 20."),
]


class CreateTopic(ApiView):
    """The creation of a topic."""

    @extend_schema(operation_id="topics_create", request=shapes.CreateTopicIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that creates it."""
        service, body = get_service(request.user, id, to="change"), self.read(shapes.CreateTopicIn)
        return self.accepted(OperationOut(actions.request_topic(service, request.user, "create", **body)).data)


class ChangeTopic(ApiView):
    """The change of a topic."""

    @extend_schema(operation_id="topics_change", request=shapes.ChangeTopicIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that changes its settings and adds partitions."""
        service, body = get_service(request.user, id, to="change"), self.read(shapes.ChangeTopicIn)
        return self.accepted(OperationOut(actions.request_topic(service, request.user, "change", **body)).data)


class DeleteTopic(ApiView):
    """The deletion of a topic."""

    @extend_schema(operation_id="topics_delete", request=shapes.DeleteTopicIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that takes a backup and deletes it."""
        service, body = get_service(request.user, id, to="change"), self.read(shapes.DeleteTopicIn)
        return self.accepted(OperationOut(actions.request_deletion(service, request.user, **body)).data)


class ResetOffsets(ApiView):
    """The offsets of a consumer group in a topic."""

    @extend_schema(operation_id="topics_reset_offsets", request=shapes.ResetOffsetsIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that resets them; it fails while the group has consumers."""
        service, body = get_service(request.user, id, to="change"), self.read(shapes.ResetOffsetsIn)
        return self.accepted(OperationOut(actions.request_offset_reset(service, request.user, **body)).data)


class RestoreTopic(ApiView):
    """The restore of one topic."""

    @extend_schema(operation_id="topics_restore", request=shapes.RestoreTopicIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that imports its settings and records into a new topic."""
        service, body = get_service(request.user, id, to="change"), self.read(shapes.RestoreTopicIn)
        return self.accepted(OperationOut(actions.request_restore(service, request.user, **body)).data)


class TopicRecords(ApiView):
    """The latest records of a topic."""

    @extend_schema(operation_id="topics_records", parameters=RECORDS, responses=shapes.TopicRecordsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return them to those who may reveal credentials. Each read is in the audit trail."""
        service = get_service(request.user, id, to="reveal")
        live.check_reader(service, request.user)
        query = shapes.TopicRecordsIn(data={key: value for key, value in request.query_params.items() if value})
        query.is_valid(raise_exception=True)
        return self.show(shapes.TopicRecordsOut, live.latest_records(service, request.user, **query.validated_data))
