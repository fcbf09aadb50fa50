"""The operations on an environment. Each waits for all its children, and fails as the first failed one did."""

from __future__ import annotations

from contextlib import suppress

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import ClusterState
from anywhere.kubernetes.errors import Forbidden, Invalid
from anywhere.kubernetes.gateway import Ref
from anywhere.kubernetes.objects import text_at
from anywhere.lib.errors import UserFault
from anywhere.operations.errors import Cancelled, CheckAgain, OperationFailed, WaitFor
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.builds.models import Build
from services.core.operations import children
from services.core.operations.checks.namespaces import is_made_by_portal
from services.core.selectors.free_names import is_namespace_in_use
from services.projects.actions.removing import uninstall_with_data
from services.projects.actions.requests import lock_projects
from services.projects.models import Environment
from services.projects.selectors import project_details as projects

DAY = 24 * 3600
NAMESPACE_STEP, NAMESPACE_SECONDS = "namespace", 120
NAMESPACE_STAYS = "It stays, empty: the portal may not delete it. `anywhere previews manifest` has that permission."
KEPT = "What has succeeded stays."
UNSCRUBBED = "The data that was not scrubbed is being deleted. Remove this environment, and copy again."


@handler("copy_environment", steps=(), deadline_seconds=2 * DAY, stops_itself=True)
def copy_environment(run: Run) -> None:
    """Wait for the installs. Data whose scrub has not succeeded does not stay."""
    try:
        wait_for_children(run)
    except (OperationFailed, Cancelled) as stop:
        if not run.operation.superseded_by and _delete_unscrubbed(run):
            run.left_behind = UNSCRUBBED
            if isinstance(stop, OperationFailed):
                stop.kept = UNSCRUBBED
        raise


def _delete_unscrubbed(run: Run) -> bool:
    environment = Environment.objects.get(pk=str(run.operation.subject_id))
    services = projects.services_in(environment.cluster_id, environment.namespace)
    for service in services.filter(name__in=environment.pending_scrubs):
        with suppress(UserFault):
            uninstall_with_data(service, None)
    return bool(environment.pending_scrubs)


@handler("deploy_environment", steps=(), deadline_seconds=DAY, stops_itself=True)
def wait_for_children(run: Run) -> None:
    """Return once all children have succeeded. The step of a child has its id as its name."""
    run.left_behind = KEPT
    if run.operation.superseded_by:
        raise Cancelled  # the newer request has superseded the children too
    children.stop_if_requested(run)
    own = {str(one.pk): one for one in Operation.objects.filter(parent=run.operation).defer("input_blob")}
    ordered = [own[step["name"]] for step in run.steps if step["name"] in own]
    for step in run.steps:
        if step["name"] in own and step["state"] in ("pending", "running"):
            with suppress(WaitFor, OperationFailed), run.step(step["name"]):
                children.wait_for(run, step["name"], own[step["name"]])
    if active := [one for one in ordered if one.state in ACTIVE]:
        raise WaitFor(active[0].pk)
    if failed := next((one for one in ordered if one.state != State.SUCCEEDED), None):
        raise children.child_failure(failed, f"{failed.subject_name}: ", KEPT)


@handler("remove_environment", steps=(), deadline_seconds=DAY, stops_itself=True)
def remove_environment(run: Run) -> None:
    """Wait for the uninstalls, delete the namespace of a copy, and then the environment."""
    wait_for_children(run)
    environment = projects.environments().filter(pk=str(run.operation.subject_id)).first()
    if environment is None:
        return
    if environment.is_copy and environment.cluster.state == ClusterState.REGISTERED and not run.is_done(NAMESPACE_STEP):
        run.insert_steps([(NAMESPACE_STEP, f"Delete the namespace {environment.namespace}")])
        with run.step(NAMESPACE_STEP):
            _delete_namespace(run, environment)
    with children.unless_stopped(run):
        lock_projects(environment.project.organization)
        uninstalled = Operation.objects.filter(parent=run.operation).values("subject_id")
        Build.objects.filter(service__in=uninstalled).update(is_expired=True)  # the next build deletes their images
        environment.delete()
        if environment.project.is_sample and not environment.project.environments.exists():
            environment.project.delete()


def _delete_namespace(run: Run, environment: Environment) -> None:
    """Delete the namespace if the portal has made it and nothing of any organization is left in it."""
    cluster, ref = environment.cluster, Ref.named("Namespace", environment.namespace)
    if cluster.access_mode == "namespace" or is_namespace_in_use(cluster, ref.name):
        return run.skip(NAMESPACE_STEP, "It is still in use.")
    with run.connect(access_of(cluster)) as gateways:
        if (found := gateways.kubernetes.find(ref)) is None:
            return None
        if not is_made_by_portal(found):
            return run.skip(NAMESPACE_STEP, "The portal did not create it.")
        if not text_at(found, "metadata", "deletionTimestamp"):
            try:
                gateways.kubernetes.delete(ref, uid=text_at(found, "metadata", "uid"))
            except Forbidden, Invalid:  # by its role, or by an admission policy
                return run.skip(NAMESPACE_STEP, NAMESPACE_STAYS)
    if "deleting_since" not in run.checkpoint:
        run.save_checkpoint(deleting_since=run.seconds_spent())
    if run.seconds_spent() > run.checkpoint["deleting_since"] + NAMESPACE_SECONDS:
        return run.skip(NAMESPACE_STEP, "The cluster is still deleting it.")
    raise CheckAgain(1)
