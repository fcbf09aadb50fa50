"""The one endpoint of sets."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.access import get_organization
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.sets.actions.requests import SetRequest, request_apply
from services.sets.rules.schema import SET_NAME
from services.sets.rules.targets import ACTIONS


class SetFileIn(In):
    """A YAML file with any number of documents."""

    name = serializers.CharField(max_length=500, help_text="For errors, and to record the source of its services.")
    text = serializers.CharField(allow_blank=True, trim_whitespace=False)


class ApplySetIn(In):
    """The files of a set, as docs/reference/set-files.md describes them."""

    files = serializers.ListField(child=SetFileIn(), min_length=1, max_length=1000)
    secrets = serializers.DictField(
        child=serializers.CharField(allow_blank=True, trim_whitespace=False),
        required=False,
        help_text="The text of each {$env: NAME}, by name.",
    )
    name = serializers.RegexField(SET_NAME, required=False, help_text="The set's name, if no document gives it.")
    prune = serializers.BooleanField(required=False, help_text="Uninstall what the set created and no file has.")
    allow_empty = serializers.BooleanField(required=False, help_text="Prune even if the files have no service.")
    take_over = serializers.BooleanField(required=False, help_text="Adopt services that belong to another set.")
    dry_run = serializers.BooleanField(required=False, help_text="Only return the plan.")


class PlannedChangeOut(Out):
    """A change at a path of a document; secrets are masked."""

    path = serializers.CharField()
    before = serializers.JSONField(allow_null=True)
    after = serializers.JSONField(allow_null=True)


class PlannedTargetOut(Out):
    """What happens to a service or a stack."""

    action = serializers.ChoiceField(choices=ACTIONS)
    kind = serializers.CharField(source="target.kind", help_text="`service` or `stack`.")
    name = serializers.CharField(source="target.name")
    namespace = serializers.CharField(source="target.namespace")
    cluster = serializers.CharField(source="target.cluster")
    file = serializers.CharField(source="target.file", allow_blank=True)
    changes = PlannedChangeOut(many=True)
    notes = serializers.ListField(
        child=serializers.CharField(), help_text="What it interrupts, and what does not follow the file."
    )


class SetPlanOut(Out):
    """The plan in dependency order, and the operation that carries it out."""

    name = serializers.CharField(allow_blank=True)
    differs = serializers.BooleanField()
    results = PlannedTargetOut(many=True)
    operation = OperationOut(allow_null=True)


class ApplySet(ApiView):
    """Services and stacks from files."""

    @extend_schema(operation_id="sets_apply", request=ApplySetIn, responses={200: SetPlanOut, 202: SetPlanOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Make services match the files. The status is 200 for a dry run, and when there is nothing to do."""
        organization = get_organization(request.user, org, to="change", applies_limit=True)
        plan = request_apply(organization, request.user, SetRequest(**self.read(ApplySetIn)))
        response = self.show(SetPlanOut, plan, status=202 if plan.operation else 200)
        if plan.operation:
            response["Location"] = f"/api/v1/operations/{plan.operation.pk}/"
        return response
