"""The step that pulls a change's new images while the only server still runs.

It fails the change only for an image that does not arrive. A cluster that refuses the Job itself, as for a full quota,
must not keep a service from ever being updated.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from uuid import uuid5

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import Forbidden, GatewayError, Invalid
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import is_running_and_ready, kind_of, name_of, text_at
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations import cluster_jobs, failures
from services.core.operations.release.live_objects import read_live_objects
from services.core.operations.release.uninstall_scope import applied_objects
from services.core.rules.apply import image_pulls
from services.core.rules.apply.image_pulls import PULL_SECONDS

STEP = "pull"
# How long a failing pull is borne. The kubelet tries again after 10, 30 and 70 seconds.
CERTAIN_SECONDS, UNCERTAIN_SECONDS = 15, 90


def plan(run: Run, gateways: Gateways, service: Service, rendered: Sequence[Object]) -> None:
    """Save the Jobs that the change to these objects needs, and add the step if there are any."""
    jobs = []
    for workload in filter(image_pulls.stops_first, rendered):
        ref = Ref.of(workload, service.namespace)
        live = gateways.kubernetes.find(ref)
        if not live or not image_pulls.leaves_no_server(live) or not image_pulls.new_containers(workload, live):
            continue
        pods = read_live_objects(gateways.kubernetes, [workload], service.namespace, events=False).pods
        node = next((text_at(pod, "spec", "nodeName") for pod in pods if is_running_and_ready(pod)), "")
        if _changes_login(gateways, service, workload, rendered):
            run.log(
                f"The images of {ref.name} are not pulled first: they need a new service account or pull secret.",
                level="warning",
            )
        elif node:
            name = f"pull-{uuid5(run.operation.pk, f'{ref.kind}/{ref.name}').hex[:16]}"
            jobs.append(image_pulls.job({"name": name, "namespace": ref.namespace}, workload, live, node))
    if jobs:
        run.save_checkpoint(pulls=jobs)
        run.insert_steps([(STEP, "Pull the new images")], before=_after_namespace(run))


def _after_namespace(run: Run) -> str:
    names = [step["name"] for step in run.steps]
    return str(names[names.index("namespace") + 1])


def _changes_login(gateways: Gateways, service: Service, workload: Object, rendered: Sequence[Object]) -> bool:
    """Return whether Helm has yet to write an object that the pull needs."""
    needed = image_pulls.logins(workload)
    own = [obj for obj in rendered if (kind_of(obj), name_of(obj)) in needed]
    before = applied_objects(gateways, service.name, service.namespace) if own else []
    return any(_login(obj) not in map(_login, before) for obj in own)


def _login(obj: Object) -> tuple[object, ...]:
    return kind_of(obj), name_of(obj), *(obj.get(key) for key in ("data", "stringData", "imagePullSecrets"))


def pull(run: Run, kubernetes: KubernetesGateway) -> None:
    """Run the planned Jobs; raise OperationFailed when an image cannot be pulled."""
    if not (jobs := run.checkpoint.get("pulls")) or run.is_done(STEP):
        return
    run.extend_deadline(len(jobs) * PULL_SECONDS, STEP)
    with run.step(STEP):
        for job in jobs:
            try:
                cluster_jobs.start(kubernetes, job, [])
                refusal = _wait(run, kubernetes, Ref.of(job))
            except (Forbidden, Invalid) as error:
                refusal = error.detail
            finally:
                with suppress(GatewayError):  # it also expires
                    kubernetes.delete(Ref.of(job))
            if refusal:
                run.log(f"The images could not be pulled first: {refusal}", level="warning", step=STEP)
        run.detail(STEP, "")


def _wait(run: Run, kubernetes: KubernetesGateway, job: Ref) -> str:
    """Return "" once the node has the images, or why the cluster does not run the Job."""
    wait, began = cluster_jobs.JobWait(run, kubernetes, job), run.clock.now()
    failing_since = None
    while not image_pulls.has_pulled(pod := cluster_jobs.last_pod(kubernetes, job)):
        now, cause = run.clock.now(), image_pulls.obstacle(pod)
        if cause and cause.code.startswith("image."):
            failing_since = now if failing_since is None else failing_since
            if now - failing_since >= (CERTAIN_SECONDS if cause.certain else UNCERTAIN_SECONDS):
                raise failures.image_not_pulled(cause, run.operation.kind)
        elif cause:
            return cause.detail
        elif not pod and (refused := wait.obstacle(pod))[1]:
            return refused[0]
        if now - began > PULL_SECONDS:
            raise failures.pull_too_slow(text_at(pod, "spec", "nodeName"), PULL_SECONDS // 60, run.operation.kind)
        run.detail(STEP, cause.title if cause else "")
        wait.pause(0.5, 3)
    return ""
