"""Finds what is left over where the cluster's objects do not show it: in the servers, and in the backup storage."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from uuid import uuid5

from anywhere.kubernetes.objects import name_of
from services.backups.models import RepositoryMethod
from services.backups.operations import job_runs
from services.backups.rules import jobs
from services.verification.operations.disturbances import Disturbances
from services.verification.operations.ledger_job import ASK_SECONDS

SERVER_SECONDS = 720  # Patroni keeps the replication slot of a removed server for ten minutes


def in_servers(check: Disturbances) -> list[str]:
    """Return what the package's `conformance.leftovers` still prints after a wait. A command that fails counts too."""
    declared = check.service.version.definition["conformance"].get("leftovers")
    if not declared:
        return []
    servers = replace(check.target(), container=declared["container"])

    def printed() -> list[str]:
        found = []
        for pod in servers.all():
            ran = servers.run(pod, declared["command"], ASK_SECONDS)
            found += [f"{name_of(pod)}: {line}" for line in (ran.error_lines if ran.exit_code else ran.lines)]
        return found

    is_clean = check.progress.until("servers", lambda: not printed(), SERVER_SECONDS, "Waiting until they clean up")
    return [] if is_clean else printed()


def in_storage(check: Disturbances) -> list[str]:
    """Return the locks in the service's restic repositories, and why a repository could not be opened."""
    run, step, kubernetes = check.progress.run, check.progress.step, check.gateways.kubernetes
    repositories = check.service.backup_repositories.exclude(method=RepositoryMethod.ARCHIVE)
    started = {}
    for one in repositories.filter(backups__isnull=False).distinct().order_by("volume"):
        meta = job_runs.metadata(one, check.service.namespace, "locks", uuid5(run.operation.pk, step))
        pod = partial(jobs.listing_pod, mount=one.mount, action="locks")
        started[one] = job_runs.start(run, kubernetes, one, meta, pod)
    found = []
    for one, outcome in job_runs.finish(run, kubernetes, started, step).items():
        lines = [outcome.problem] if outcome.problem else [line for line in outcome.lines if line.startswith("lock ")]
        run.log(f"Looked for locks in the backups of {one.volume}.", step=step)
        found += [f"Backups of {one.volume}: {line}" for line in lines]
    return found
