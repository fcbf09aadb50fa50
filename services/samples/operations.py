"""The operations on the sample. Each step looks at what is there, so nothing is made twice."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

import yaml
from django.utils import timezone

from anywhere.accounts.models import User
from anywhere.clusters import practice
from anywhere.clusters.errors import PracticeUnavailable, cluster_was_removed
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.lib.errors import UserFault
from anywhere.operations.errors import Cancelled, CheckAgain, OperationFailed, RetryLater, WaitFor
from anywhere.operations.models import Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups import actions as backups
from services.backups.models import BackupSchedule, VolumeRepository
from services.builds import actions as builds
from services.builds.selectors import recipe_of
from services.core.models import Service
from services.core.operations import children
from services.model_releases.models import ModelGate, ModelStage
from services.model_releases.operations.look import look
from services.projects.actions.requests import lock_projects
from services.projects.models import Environment
from services.projects.selectors.project_details import services_in
from services.samples import actions, provider, selectors
from services.sets.actions.requests import SetRequest, request_apply

FILE = Path(__file__).with_name("sample.yaml")
SET, APP, DATABASE, MANAGED, MODEL = "anywhere-sample", "web", "orders", "cache", "recommender"
KEPT = "The parts that were created remain. Create the sample again to continue, or remove it."
QUICK_SECONDS = 0.5
STEPS = (
    ("cluster", "Create a practice cluster"),
    ("provider", "Publish the package of a sample provider"),
    ("services", "Install an app, its database, a streaming pipeline and a model server"),
    ("backup", "Back up the database"),
    ("deploy", "Deploy a new commit of the app"),
    ("managed", "Let the provider restart the managed service"),
    ("model", "Wait for the first version of the model"),
)


@handler(selectors.FURNISH, steps=STEPS, deadline_seconds=1800, stops_itself=True)
def furnish(run: Run) -> None:
    """Make the cluster, apply the set in a project, give it some history, and let the model's first version arrive."""
    organization, user, run.left_behind = run.operation.organization, run.operation.requested_by, KEPT
    with _usual_pod_starts_at_the_end(run):
        children.stop_if_requested(run)
        if user is None:
            raise Cancelled
        children.delegate_in_turn(run, "cluster", partial(actions.request_cluster, organization, user), kind="register")
        cluster = selectors.cluster_of(organization)
        if cluster is None:
            raise children.as_failure(cluster_was_removed("The sample's cluster"))
        with children.unless_stopped(run):
            environment = actions.environment_on(cluster, user)
        _speed_up_pod_starts(run, cluster)
        _fill(run, environment, user)
    run.result = {"project": environment.project.name}


def _fill(run: Run, environment: Environment, user: User) -> None:
    organization = run.operation.organization
    children.delegate_in_turn(run, "provider", partial(provider.request_package, organization, user), kind="publish")
    children.delegate_in_turn(run, "services", partial(_apply, environment, user), kind="apply_set")
    services = services_in(environment.cluster_id, environment.namespace)
    history = [
        (step, kind, partial(request, services.filter(name=name).first(), user))
        for step, kind, name, request in (
            ("backup", "back_up", DATABASE, _back_up),
            ("deploy", "change", APP, _deploy),
            ("managed", "restart", MANAGED, provider.request_action),
        )
    ]
    for step, kind, request in history:  # all at once; a refusal is repeated and reported by its step
        with suppress(UserFault):
            if not (run.is_done(step) or children.find(run, kind=kind)):
                children.start(run, request)
    for step, kind, request in history:
        children.delegate_in_turn(run, step, request, kind=kind)
    with run.step("model"):
        if model := services.filter(name=MODEL).first():
            _wait_for_version(model)
    services.filter(managed_by__name=SET).update(managed_by=None)  # nobody has its file, so people change it by hand


def _speed_up_pod_starts(run: Run, cluster: Cluster) -> None:
    """Let pods start faster, since ten services wait for each other."""
    if "ready_seconds" not in run.checkpoint:
        with suppress(PracticeUnavailable):  # the next step reports that
            run.save_checkpoint(ready_seconds=practice.read(cluster.practice_id)["ready_seconds"])
            practice.configure(cluster.practice_id, {"ready_seconds": QUICK_SECONDS})


@contextmanager
def _usual_pod_starts_at_the_end(run: Run) -> Iterator[None]:
    """Undo `_speed_up_pod_starts` when the operation succeeds, fails or is cancelled."""
    is_waiting = False
    try:
        yield
    except CheckAgain, RetryLater, WaitFor:
        is_waiting = True
        raise
    finally:
        has_to_undo = not is_waiting and "ready_seconds" in run.checkpoint
        if has_to_undo and (cluster := selectors.cluster_of(run.operation.organization)):
            with suppress(PracticeUnavailable):
                practice.configure(cluster.practice_id, {"ready_seconds": run.checkpoint["ready_seconds"]})


def _apply(environment: Environment, user: User) -> Operation | None:
    organization, documents = environment.project.organization, list(yaml.safe_load_all(FILE.read_text()))
    existing = services_in(environment.cluster_id, environment.namespace).filter(name=MANAGED).first()
    document = next(one for one in documents if one["name"] == MANAGED)
    if existing:  # its package cannot change, and a grant that has ended stays so
        document["package"] = existing.package.reference
    elif package := provider.offer(organization, user):
        document |= {"package": package, "managed": True}
    place = {"cluster": str(environment.cluster_id), "namespace": environment.namespace}
    text = yaml.safe_dump_all([{"apiVersion": "anywhere/v1", "kind": "Set", "name": SET, **place}, *documents])
    return request_apply(organization, user, SetRequest([{"name": FILE.name, "text": text}])).operation


def _deploy(app: Service | None, user: User) -> Operation | None:
    """Return a second deployment, so that there is one to roll back to."""
    return builds.request_deploy(app, user) if app and recipe_of(app) and app.builds.count() < 2 else None


def _back_up(database: Service | None, user: User) -> Operation | None:
    return backups.request_backup(database, user) if database else None


def _wait_for_version(model: Service) -> None:
    """Look at the gate, without waiting for the sweep, until a version has passed its checks."""
    look(model, timezone.now())
    if model.model_versions.exclude(stage=ModelStage.CHECKING).exists():
        return
    if gate := ModelGate.objects.filter(service=model, problem_since__isnull=False).first():
        raise OperationFailed(gate.problem, code="model.gate_stuck", title="No version of the model has arrived")
    raise CheckAgain(1)


@handler(
    selectors.REMOVE,
    steps=(("cluster", "Remove the cluster"), ("project", "Delete the project and its provider")),
    deadline_seconds=600,
)
def remove(run: Run) -> None:
    """Wait for the removal of the cluster; then delete the project, the provider, and the backups of that cluster."""
    organization, user = run.operation.organization, run.operation.requested_by
    if user is None:
        raise Cancelled
    children.delegate_in_turn(run, "cluster", partial(actions.remove_cluster, organization, user), kind="remove")
    with run.step("project"), children.unless_stopped(run):
        lock_projects(organization)
        actions.forget_project(organization)
        gone = organization.services.filter(cluster__is_sample=True, cluster__state=ClusterState.REMOVED)
        BackupSchedule.objects.filter(service__in=gone).delete()
        VolumeRepository.objects.filter(service__in=gone).delete()
        provider.delete(organization)
