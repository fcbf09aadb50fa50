"""The API endpoints for the runs of a job, and of an app's scheduled commands."""

from __future__ import annotations

from uuid import UUID

from django.utils import timezone
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import EmptyIn, In, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core.access import get_service
from services.runs import actions, live, rules, selectors

PROBLEM_HELP = "Why the cluster could not be read; the rest is then what was last saved."
COMMAND = OpenApiParameter("command", str, description="Only the runs of this scheduled command of an app.")


class JobRunOut(Out):
    """One run of a job, with all its retries."""

    number = serializers.IntegerField()
    name = serializers.CharField(allow_blank=True, help_text="Of its Job in the cluster.")
    command = serializers.CharField(allow_blank=True, help_text="The name of an app's scheduled command.")
    trigger = serializers.ChoiceField(choices=rules.TRIGGERS, help_text="`change` includes the install.")
    reason = serializers.CharField(allow_blank=True, help_text="Why it was requested.")
    requested_by = serializers.EmailField(source="requested_by.email", default=None, allow_null=True)
    state = serializers.ChoiceField(choices=rules.STATES)
    message = serializers.CharField(allow_blank=True, help_text="Why it waits, was retried or has failed.")
    started_at = serializers.DateTimeField()
    finished_at = serializers.DateTimeField(allow_null=True)


class RunScheduleOut(Out):
    """When the job runs by itself."""

    cron = serializers.CharField()
    time_zone = serializers.CharField()
    text = serializers.CharField(help_text="The schedule in words.")
    next_at = serializers.DateTimeField(allow_null=True)


class ScheduledCommandOut(RunScheduleOut):
    """A scheduled command of an app."""

    name = serializers.CharField()


class JobRunsOut(Out):
    """The last 100 runs, newest first."""

    runs = JobRunOut(many=True)
    schedule = RunScheduleOut(allow_null=True)
    commands = ScheduledCommandOut(many=True)
    problem = serializers.CharField(allow_blank=True, help_text=PROBLEM_HELP)


class RunLineOut(Out):
    """A line of a run's log, with secrets masked."""

    time = serializers.CharField(allow_blank=True)
    pod = serializers.CharField()
    container = serializers.CharField()
    text = serializers.CharField(allow_blank=True)


class JobRunDetailOut(JobRunOut):
    """A run with the end of its log: at most 2000 lines and 500000 characters, of all its pods."""

    log = RunLineOut(many=True)
    is_log_cut = serializers.BooleanField(help_text="Earlier lines were dropped.")
    is_log_final = serializers.BooleanField(help_text="No more lines will come.")
    problem = serializers.SerializerMethodField(help_text=PROBLEM_HELP)

    def get_problem(self, _: object) -> str:
        """Return why the cluster could not be read."""
        return str(self.context["problem"])


class StartRunIn(In):
    """`reason` is shown in the run history."""

    reason = serializers.CharField(max_length=200, default="", allow_blank=True)
    command = serializers.CharField(
        max_length=63, required=False, allow_blank=True, help_text="Which scheduled command, if an app has several."
    )


class ServiceRuns(ApiView):
    """The run history of a job or an app."""

    @extend_schema(operation_id="services_runs", parameters=[COMMAND], responses=JobRunsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return its runs, with the schedule of a job or the scheduled commands of an app."""
        service = get_service(request.user, id)
        problem, now = live.refresh(service), timezone.now()
        runs = selectors.runs_of(service).select_related("requested_by")
        if command := request.query_params.get("command"):
            runs = runs.filter(command=command)
        planned = {"schedule": selectors.schedule_of(service, now), "commands": selectors.commands_of(service, now)}
        return self.show(JobRunsOut, {"runs": runs[: rules.KEPT_RUNS], "problem": problem, **planned})

    @extend_schema(operation_id="services_start_run", request=StartRunIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Start a run now. The operation ends once the run is created, and its result has the run's `number`."""
        service, body = get_service(request.user, id, to="operate"), self.read(StartRunIn)
        live.refresh(service)
        return self.accepted(OperationOut(actions.request_run(service, request.user, **body).operation).data)


class ServiceRun(ApiView):
    """One run."""

    @extend_schema(operation_id="services_read_run", responses=JobRunDetailOut)
    def get(self, request: ApiRequest, id: UUID, number: int) -> Response:
        """Return the run with its log."""
        service = get_service(request.user, id)
        is_saved = selectors.runs_of(service).filter(number=number, is_log_final=True).exists()
        problem = "" if is_saved else live.refresh(service, log_of=number)
        return self.show(JobRunDetailOut, selectors.get_run(service, number), problem=problem)


class StopRun(ApiView):
    """Stopping a run."""

    @extend_schema(operation_id="services_stop_run", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID, number: int) -> Response:
        """Return the operation that ends the run's pods. The schedule stays."""
        service = get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        return self.accepted(OperationOut(actions.request_stop(service, request.user, number)).data)
