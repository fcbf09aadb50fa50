"""API views for copying, promoting and removing environments."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import found
from anywhere.clusters.access import get_cluster_by_name
from anywhere.lib.api.serializers import EmptyIn
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.projects import errors
from services.projects.access import get_environment
from services.projects.actions import copying, holds, promoting, removing
from services.projects.api import environment_serializers as shapes
from services.projects.rules import copied_values, copied_variables, held_work
from services.projects.selectors import environment_plans
from services.projects.selectors import project_details as projects


class CopyEnvironment(ApiView):
    """A copy of an environment."""

    @extend_schema(
        operation_id="environments_copy",
        tags=["environments"],
        request=shapes.CopyEnvironmentIn,
        responses={200: shapes.EnvironmentCopyOut, 202: shapes.EnvironmentCopyOut},
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Copy the environment with smaller plans, new passwords and its own URLs, and return the plan."""
        source, body = get_environment(request.user, id, to="change"), self.read(shapes.CopyEnvironmentIn)
        cluster = get_cluster_by_name(source.project.organization, body.pop("cluster") or str(source.cluster_id))
        act = copying.rehearse_copy if body.pop("dry_run") else copying.request_copy
        name, namespace = body.pop("name"), body.pop("namespace")
        body["variables"] = copied_variables.given(body["variables"], body.pop("secret_variables"))
        copy = act(source, request.user, name, cluster, namespace, environment_plans.CopyOptions(**body))
        services = [
            {
                "name": service.name, "package": service.package.title, "source_plan": one.source.plan,
                "plan": service.plan, "has_data": bool(one.fork), "url": projects.url_of(service), "notes": one.notes,
                "has_backup": one.has_backup, "is_queue": copied_values.is_queue(one.source.version.definition),
                "kept_variables": one.variables.kept if one.variables else (), "held": held_work.titles(one.held),
                "credentials": one.variables.credentials if one.variables else (),
            }
            for one, service in copy.services
        ]  # fmt: skip
        shown = {"namespace": copy.environment.namespace, "services": services, "operation": copy.operation}
        return self.show(shapes.EnvironmentCopyOut, shown, status=202 if copy.operation else 200)


class AcceptCredentials(ApiView):
    """The permission for a copy to work with its source's credentials."""

    @extend_schema(
        operation_id="environments_accept_credentials",
        tags=["environments"],
        request=EmptyIn,
        responses={202: OperationOut},
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that starts the workers and release commands that are paused in the copy."""
        environment = get_environment(request.user, id, to="change")
        self.read(EmptyIn)
        return self.accepted(OperationOut(holds.accept_credentials(environment, request.user)).data)


class PromoteEnvironment(ApiView):
    """A promotion of an environment's images."""

    @extend_schema(
        operation_id="environments_promote",
        tags=["environments"],
        request=shapes.PromoteEnvironmentIn,
        responses={200: shapes.EnvironmentPromotionOut, 202: shapes.EnvironmentPromotionOut},
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Deploy the very images that run here to the apps of the same names in another environment."""
        source, body = get_environment(request.user, id, to="change"), self.read(shapes.PromoteEnvironmentIn)
        siblings = projects.environments().filter(project=source.project_id)
        if body["to"] and not siblings.filter(name=body["to"]).exists():
            raise errors.unknown_environment(body["to"], (one.name for one in siblings))
        target = found(siblings.filter(name=body["to"]) if body["to"] else siblings)
        apps = environment_plans.plan_promotion(source, target)
        operation = None if body["dry_run"] else promoting.request_promotion(source, target, request.user, apps)
        shown = {"to": target.name, "apps": apps, "operation": operation}
        return self.show(shapes.EnvironmentPromotionOut, shown, status=202 if operation else 200)


class RemoveEnvironment(ApiView):
    """The removal of an environment with its services."""

    @extend_schema(
        operation_id="environments_remove",
        tags=["environments"],
        request=shapes.RemoveEnvironmentIn,
        responses={202: OperationOut},
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that uninstalls the services in its namespace, and deletes their data and itself."""
        environment = get_environment(request.user, id, to="change")
        if self.read(shapes.RemoveEnvironmentIn)["confirm"] != environment.name:
            raise errors.unconfirmed(environment.name)
        return self.accepted(OperationOut(removing.request_removal(environment, request.user)).data)
