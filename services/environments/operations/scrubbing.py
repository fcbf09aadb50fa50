"""The scrub of a copy's data, which comes before anything that is bound to it starts."""

from __future__ import annotations

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.gateway import Object
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations.procedures.commands import run_tasks
from services.core.rules.commands import CommandContext, Task, workloads
from services.core.selectors import bindings
from services.environments import errors
from services.projects.models import Environment

SCRUB, SCRUB_SECONDS = "scrub", 6 * 3600


def _copy_of(run: Run, service: Service) -> Environment | None:
    """Return the copied environment of a service that has never served. A plain install takes no query for this."""
    if service.applied_generation or (run.operation.kind == "install" and not run.operation.parent_id):
        return None
    return Environment.objects.filter(cluster=service.cluster_id, namespace=service.namespace, is_copy=True).first()


def require_scrubbed(run: Run, gateways: Gateways, service: Service) -> bool:
    """Fail the first apply of a copy that is bound to data whose scrub has not succeeded. It writes no values."""
    if (environment := _copy_of(run, service)) and environment.pending_scrubs:
        for other in bindings.bound_to(service):
            if other.namespace == service.namespace and other.name in environment.pending_scrubs:
                raise errors.not_scrubbed(other.name)
    return False


def scrub(run: Run, gateways: Gateways, service: Service, manifest: list[Object]) -> None:
    """Run the copy's command for this service in one of its pods, before its binding is published."""
    environment = _copy_of(run, service)
    if environment is None or not (command := environment.pending_scrubs.get(service.name)):
        return
    known = workloads(service.version.definition, service.name)
    target = CommandContext(service.name, service.namespace, known).workload_of("")
    task = Task(SCRUB, "Scrub the data", "one", target.name, target.container, ("sh", "-ec", command), SCRUB_SECONDS)
    run.insert_steps([(SCRUB, task.title)], before="probe")
    run.extend_deadline(SCRUB_SECONDS, SCRUB)
    run_tasks(run, gateways, service.namespace, [task], "", ())
    with run.fenced():
        row = Environment.objects.select_for_update().get(pk=environment.pk)
        row.pending_scrubs.pop(service.name, None)
        row.save(update_fields=["pending_scrubs"])
