"""API views for the users and databases inside a service."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core.access import get_service
from services.logins import actions, selectors
from services.logins.api import serializers


class Users(ApiView):
    """The users of a service."""

    @extend_schema(operation_id="users_list", responses=serializers.ServiceUsersOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return them, with the services that are bound by each."""
        return self.show(serializers.ServiceUsersOut, selectors.describe(get_service(request.user, id)))

    @extend_schema(operation_id="users_create", request=serializers.CreateUserIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the change that creates one."""
        service, body = get_service(request.user, id, to="change"), self.read(serializers.CreateUserIn)
        return self.accepted(OperationOut(actions.request_user(service, request.user, **body)).data)


class RotatePassword(ApiView):
    """The rotation of passwords."""

    @extend_schema(operation_id="users_rotate", request=serializers.RotateIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that adds a password, restarts the bound services, and ends the former one."""
        service, body = get_service(request.user, id, to="change"), self.read(serializers.RotateIn)
        return self.accepted(OperationOut(actions.request_rotation(service, request.user, **body)).data)


class DeleteUser(ApiView):
    """The deletion of a user."""

    @extend_schema(operation_id="users_delete", request=serializers.NamedIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the change that deletes it. What it has created stays."""
        service, body = get_service(request.user, id, to="change"), self.read(serializers.NamedIn)
        return self.accepted(OperationOut(actions.request_user_deletion(service, request.user, **body)).data)


class Databases(ApiView):
    """The databases of a service; the report `databases` lists them."""

    @extend_schema(operation_id="databases_create", request=serializers.CreateDatabaseIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the change that creates one."""
        service, body = get_service(request.user, id, to="change"), self.read(serializers.CreateDatabaseIn)
        return self.accepted(OperationOut(actions.request_database(service, request.user, **body)).data)


class DeleteDatabase(ApiView):
    """The deletion of a database."""

    @extend_schema(operation_id="databases_delete", request=serializers.DeleteDatabaseIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that takes a backup and deletes it."""
        service, body = get_service(request.user, id, to="change"), self.read(serializers.DeleteDatabaseIn)
        return self.accepted(OperationOut(actions.request_database_deletion(service, request.user, **body)).data)
