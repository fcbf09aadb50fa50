"""A pod of its own for one console: a copy of the service's pod that runs nothing else."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime
from uuid import uuid4

from django.conf import settings

from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import kind_of, name_of
from anywhere.operations.api.changes import in_thread
from services.consoles import errors, rules
from services.core.live.pods import LogTarget
from services.core.operations import cluster_jobs
from services.core.operations.release import ownership
from services.core.rules.observing.containers import Container, containers_of
from services.core.rules.procedures.commands import workloads

START_SECONDS, REFUSED_SECONDS = 300, 10


def new_job(target: LogTarget) -> Ref:
    """Return the reference of a Job that does not exist yet."""
    return Ref.named("Job", f"{target.service.name[:40]}-run-{uuid4().hex[:8]}", target.service.namespace)


@asynccontextmanager
async def pod_of(target: LogTarget, job: Ref, beat: Callable[[], Awaitable[None]]) -> AsyncIterator[Container]:
    """Yield the running container, and delete its Job afterwards. `beat` is called while it starts."""
    try:
        await in_thread(_create, target, job, settings.CONSOLE_HOURS * 3600 + START_SECONDS)
        clock = asyncio.get_running_loop().time
        began = clock()
        while (place := await in_thread(_running, target, job, clock() - began)) is None:
            await beat()
            await asyncio.sleep(0.5)
        yield place
    finally:
        await asyncio.shield(in_thread(_delete, target, job))


def _create(target: LogTarget, job: Ref, seconds: int) -> None:
    with open_cluster(target.access) as gateways:
        gateways.kubernetes.create(rules.one_off_job(_deployment(gateways, target), job.name, job.namespace, seconds))


def _deployment(gateways: Gateways, target: LogTarget) -> Object:
    """Return it as it was last applied, whether or not its pods have started."""
    service = target.service
    if not service.version.definition.get("oneOff"):
        raise errors.no_one_off(f"The package of {service.name} offers none. Use `anywhere console`.")
    names = [one.name for one in workloads(service.version.definition, service.name)[:1]]
    is_applied = ownership.check_owner(gateways.helm, service)
    for one in gateways.helm.manifest(service.name, service.namespace) if is_applied else ():
        if kind_of(one) == "Deployment" and name_of(one) in names:
            return one
    raise errors.no_one_off(f"{service.name} has not been deployed yet.")


def _running(target: LogTarget, job: Ref, waited: float) -> Container | None:
    """Return the container once it runs; raise when the cluster holds it up for too long."""
    with open_cluster(target.access) as gateways:
        pod = cluster_jobs.last_pod(gateways.kubernetes, job)
        why = cluster_jobs.refusal_of(gateways.kubernetes, job, pod) if waited > REFUSED_SECONDS else ""
    if any("terminated" in state for state in cluster_jobs.states(pod).values()):
        raise errors.no_one_off("Its pod exited immediately. The image needs sh, sleep and grep.")
    if why or waited > START_SECONDS:
        raise errors.no_one_off(why or f"Its pod has not started within {START_SECONDS // 60} minutes.")
    found = containers_of(pod, datetime.now(UTC)) if pod else []
    own = pod["spec"]["containers"][0]["name"] if pod else ""
    return next((one for one in found if one.name == own and one.state == "running"), None)


def _delete(target: LogTarget, job: Ref) -> None:
    with suppress(GatewayError), open_cluster(target.access) as gateways:  # else it ends by itself
        gateways.kubernetes.delete(job)
