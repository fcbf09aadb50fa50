"""API views for policies and for the switches that pause them."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import get_organization, require
from anywhere.clusters.access import get_cluster
from anywhere.lib.api.serializers import EmptyIn
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core.access import get_service
from services.policies import registry, selectors
from services.policies.access import get_policy
from services.policies.actions import policies
from services.policies.api.serializers import (
    AddPolicyIn,
    AutomationOut,
    AutomationSwitchOut,
    ChangePolicyIn,
    PauseIn,
    PolicyOut,
    PolicyPreviewOut,
    read_spec,
)
from services.policies.models import Policy


class ServicePolicies(ApiView):
    """The policies of a service."""

    @extend_schema(operation_id="services_policies", responses=AutomationOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return its policies, the values that they chose, and what they did last."""
        return self.show(AutomationOut, selectors.automation(get_service(request.user, id)))

    @extend_schema(operation_id="services_add_policy", request=AddPolicyIn, responses={201: PolicyOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Add a policy."""
        service, body = get_service(request.user, id, to="operate"), self.read(AddPolicyIn)
        if kind := registry.kinds().get(body["kind"]):  # read_spec refuses an unknown one
            require(request.user, service.organization_id, kind.needs)
        policy = policies.add(service, request.user, body["kind"], read_spec(body["kind"], body["spec"]))
        return self.show(PolicyOut, policy, status=201)


class PreviewPolicy(ApiView):
    """A policy before it is saved."""

    is_read_only = True
    keep_answers = "no"

    @extend_schema(operation_id="services_preview_policy", request=AddPolicyIn, responses=PolicyPreviewOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Check a policy, and return what it would do and when. Nothing is saved."""
        service, body = get_service(request.user, id), self.read(AddPolicyIn)
        spec = read_spec(body["kind"], body["spec"])
        checked = registry.kinds()[body["kind"]].check(service, spec)
        return self.show(PolicyPreviewOut, Policy(service=service, kind=body["kind"], spec=checked))


class OnePolicy(ApiView):
    """One policy."""

    @extend_schema(operation_id="policies_show", responses=PolicyOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the policy with its last and next action."""
        return self.show(PolicyOut, get_policy(request.user, id))

    @extend_schema(operation_id="policies_change", request=ChangePolicyIn, responses=PolicyOut)
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Replace its spec; a policy that has stopped continues."""
        policy = get_policy(request.user, id, to="operate")
        require(request.user, policy.service.organization_id, registry.kinds()[policy.kind].needs)
        spec = read_spec(policy.kind, self.read(ChangePolicyIn)["spec"])
        return self.show(PolicyOut, policies.change(policy, request.user, spec))

    @extend_schema(operation_id="policies_remove", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Remove the policy. The service keeps its present size."""
        policies.remove(get_policy(request.user, id, to="operate"), request.user)
        return Response(status=204)


class ContinuePolicy(ApiView):
    """A policy that has stopped or waits."""

    @extend_schema(operation_id="policies_continue", request=EmptyIn, responses=PolicyOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Let it act again: after three failures, or while it leaves a person's choice alone."""
        policy = get_policy(request.user, id, to="operate")
        self.read(EmptyIn)
        require(request.user, policy.service.organization_id, registry.kinds()[policy.kind].needs)
        return self.show(PolicyOut, policies.continue_policy(policy, request.user))


class OrganizationAutomation(ApiView):
    """The switch for all policies of an organization."""

    @extend_schema(operation_id="organizations_automation", responses=AutomationSwitchOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return whether they are paused."""
        return self.show(AutomationSwitchOut, selectors.pause_state(get_organization(request.user, org).pk))

    @extend_schema(operation_id="organizations_pause_automation", request=PauseIn, responses=AutomationSwitchOut)
    def post(self, request: ApiRequest, org: str) -> Response:
        """Pause or continue them. Running operations, and autoscalers in the clusters, go on."""
        organization = get_organization(request.user, org, to="operate")
        policies.set_paused(organization, None, request.user, self.read(PauseIn)["paused"])
        return self.show(AutomationSwitchOut, selectors.pause_state(organization.pk))


class ClusterAutomation(ApiView):
    """The switch for all policies on a cluster."""

    @extend_schema(operation_id="clusters_automation", responses=AutomationSwitchOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return whether they are paused."""
        cluster = get_cluster(request.user, id)
        return self.show(AutomationSwitchOut, selectors.pause_state(cluster.organization_id, cluster.pk))

    @extend_schema(operation_id="clusters_pause_automation", request=PauseIn, responses=AutomationSwitchOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Pause or continue them. Running operations, and autoscalers in the cluster, go on."""
        cluster = get_cluster(request.user, id, to="operate")
        policies.set_paused(cluster.organization, cluster, request.user, self.read(PauseIn)["paused"])
        return self.show(AutomationSwitchOut, selectors.pause_state(cluster.organization_id, cluster.pk))
