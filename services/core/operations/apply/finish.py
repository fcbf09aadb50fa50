"""Finishes an operation whose service became ready late: publishes the binding and makes the revision current."""

from __future__ import annotations

from datetime import UTC, datetime

from anywhere.clusters.connection import access_of
from anywhere.kubernetes.health import HEALTHY
from anywhere.kubernetes.release_health import service_health, workload_rows
from anywhere.operations.errors import OperationFailed
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.models import Revision, Service
from services.core.operations import failures
from services.core.operations.apply import late_success
from services.core.operations.probing import probe_step
from services.core.operations.release import binding, desired_release, ownership, recovery
from services.core.operations.release.live_objects import read_live_objects

STEPS = (("settle", "Check readiness"), probe_step.STEP, ("binding", "Publish connection details"))


@handler(late_success.KIND, steps=STEPS, deadline_seconds=5 * 60)
def finish(run: Run) -> None:
    """Publish the binding of a healthy service; end as cancelled when it is unhealthy or a newer request exists.

    This operation replaces the failed one as the service's latest operation only on success.
    """
    service = Service.objects.select_related("cluster", "version", "organization").get(pk=str(run.operation.subject_id))
    run.secrets |= service.secret_texts
    run.left_behind = "Nothing was changed."
    with recovery.requeued_after_outage(run, service.cluster), run.connect(access_of(service.cluster)) as gateways:
        with run.step("settle"):
            newest = gateways.helm.status(service.name, service.namespace)
            if newest is None or ownership.operation_id_of(newest) != run.input["after"]:
                raise failures.newer_revision()
            manifest = gateways.helm.manifest(service.name, service.namespace)
            seen = read_live_objects(gateways.kubernetes, manifest, service.namespace)
            run.show_workloads(workload_rows(seen.objects, seen.pods))
            health = service_health(seen.objects, seen.pods, seen.claims, seen.events, datetime.now(UTC))
            if seen.missing or health.verdict != HEALTHY:
                raise failures.stopped_working(health.reason)
        try:
            probe_step.probe(run, gateways, service, seconds=0)
        except OperationFailed as failure:
            raise failures.stopped_working(failure.detail) from failure
        with run.step("binding"):
            found = binding.read(service, gateways, manifest, newest.revision)
            with desired_release.locked(service), run.fenced():
                row = Service.objects.get(pk=service.pk)
                if str(row.operation_id) != run.input["after"]:
                    raise failures.newer_request()
                row.binding, row.release_revision = found, newest.revision
                row.applied_generation = max(row.applied_generation, run.operation.generation)
                row.operation = run.operation
                row.save(update_fields=["binding", "release_revision", "applied_generation", "operation"])
                revisions = Revision.objects.filter(service=service)
                revisions.filter(status="current").update(status="superseded")
                revisions.filter(operation=run.input["after"]).update(status="current")
    run.result = {"revision": newest.revision, "version": service.version.version, "plan": service.plan}
