"""The API endpoints for a service's drift and repairs. Each reads the cluster."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.access import may
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.approvals.credentials import is_allowed
from services.core.access import get_service
from services.healing import actions, live, selectors
from services.healing.rules.playbooks import PLAYBOOKS

STATES = ["open", "kept", "ignored"]
VALUE_HELP = "As text; null where there is none, and for viewers."


class DifferenceOut(Out):
    """An object that is deleted, or a field that differs from what the service's release applied."""

    id = serializers.CharField()
    kind = serializers.CharField()
    name = serializers.CharField()
    path = serializers.CharField(allow_blank=True)
    what = serializers.ChoiceField(choices=["deleted", "changed", "added", "removed"])
    live = serializers.CharField(allow_null=True, help_text=VALUE_HELP)
    wanted = serializers.CharField(allow_null=True, help_text=VALUE_HELP)
    manager = serializers.CharField(allow_blank=True, help_text="The program that wrote it, such as kubectl-edit.")
    at = serializers.DateTimeField(allow_null=True, help_text="When that program last changed the object.")
    warning = serializers.CharField(allow_blank=True, help_text="The risk of reverting it, if any.")
    can_revert = serializers.BooleanField()
    state = serializers.ChoiceField(choices=STATES)


class SignOut(Out):
    """What a playbook has found, other than drift."""

    playbook = serializers.ChoiceField(choices=list(PLAYBOOKS))
    text = serializers.CharField()
    repair = serializers.CharField(allow_blank=True, help_text="The verb of its repair; empty when there is none.")
    pod = serializers.CharField(allow_blank=True, help_text="The pod that the repair replaces.")
    node = serializers.CharField(allow_blank=True, help_text="The node that must be off before the repair.")


class HealingOut(Out):
    """What a service needs repaired now."""

    differences = DifferenceOut(many=True)
    signs = SignOut(many=True)
    unchecked = serializers.ListField(child=serializers.CharField(), help_text="What could not be compared, and why.")


class RevertIn(In):
    """The ids of drifted fields or objects."""

    differences = serializers.ListField(child=serializers.CharField(max_length=16), min_length=1, max_length=500)


class AcceptIn(RevertIn):
    """`kept` accepts the present value, `ignored` any value of the field, and `open` takes either back."""

    state = serializers.ChoiceField(choices=STATES)


class RepairIn(In):
    """The playbook to run. For a symptom with a node, `confirm` is the name of that node, which must be off."""

    playbook = serializers.ChoiceField(choices=list(PLAYBOOKS))
    confirm = serializers.CharField(max_length=253, default="", allow_blank=True)
    pod = serializers.CharField(max_length=253, default="", allow_blank=True, help_text="Repair only this pod.")


class ServiceHealing(ApiView):
    """The drift of a service, and the signs of its playbooks."""

    @extend_schema(operation_id="services_healing", responses=HealingOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Compare its objects with its release, and return what differs or needs a repair."""
        service = get_service(request.user, id)
        may_reveal = may(request.user, service.organization_id, "reveal") and is_allowed(service, request.user)
        return self.show(HealingOut, live.shown(service, live.read(service), with_values=may_reveal))


class Revert(ApiView):
    """Reverting drift."""

    @extend_schema(operation_id="services_revert", request=RevertIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that reverts this drift and leaves any other."""
        service, body = get_service(request.user, id, to="operate"), self.read(RevertIn)
        differences = live.chosen(live.read(service), body["differences"])
        return self.accepted(OperationOut(actions.request_revert(service, request.user, differences)).data)


class Accept(ApiView):
    """Keeping or ignoring drift."""

    @extend_schema(operation_id="services_accept_drift", request=AcceptIn, responses=HealingOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Set the state of this drift. No policy reverts or reports drift that is `kept` or `ignored`."""
        service, body = get_service(request.user, id, to="operate"), self.read(AcceptIn)
        found = live.read(service)
        actions.set_state(service, request.user, live.chosen(found, body["differences"]), body["state"])
        found.states.update(selectors.states(service, found.differences))
        may_reveal = may(request.user, service.organization_id, "reveal") and is_allowed(service, request.user)
        return self.show(HealingOut, live.shown(service, found, with_values=may_reveal))


class Repair(ApiView):
    """Running a playbook by hand."""

    @extend_schema(operation_id="services_repair", request=RepairIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that repairs what the playbook finds now."""
        service, body = get_service(request.user, id, to="operate"), self.read(RepairIn)
        signs = [one for one in live.read(service).signs if one.playbook == body["playbook"]]
        signs = [one for one in signs if body["pod"] in ("", one.pod)]
        return self.accepted(OperationOut(actions.request_repair(service, request.user, signs, body["confirm"])).data)
