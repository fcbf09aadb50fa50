"""A service's data as a stream in its engine's own format, written by its package's command in one of its pods."""

from __future__ import annotations

import threading
from collections.abc import Generator
from contextlib import closing
from dataclasses import dataclass
from uuid import UUID

from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from services.backups import errors, selectors
from services.backups.rules import jobs
from services.core import extensions
from services.core.errors import service_uninstalled
from services.core.models import Service, ServiceState
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import ownership
from services.core.rules.observing import probes
from services.core.selectors.effective_values import merged_values

AT_ONCE = 2  # downloads of one organization in a process: each holds a thread
_turns: dict[UUID, threading.Semaphore] = {}


@dataclass(frozen=True)
class DataDownload:
    """A download that has begun. If its command fails later, `parts` raises, and the response breaks off."""

    name: str
    parts: Generator[bytes]


def check_download(service: Service, user: User) -> str:
    """Return the name of the file; raise unless the user may download it now."""
    if service.state != ServiceState.PRESENT:
        raise service_uninstalled(service.name)
    for check in extensions.BEFORE_REVEAL:
        check(service, user)
    if (declared := selectors.declared_download(service)) is None or service.cluster.is_practice:
        raise errors.no_download(service.name, is_practice=service.cluster.is_practice)
    return f"{service.name}-{timezone.now():%Y%m%dT%H%M%SZ}.{declared['extension']}"


def download(service: Service, user: User) -> DataDownload:
    """Start the command and wait for its first bytes, so that what fails at once is an ordinary error."""
    name, parts = check_download(service, user), _parts(service)
    next(parts)
    write_audit(service.organization, user, "service.download_data", service)
    return DataDownload(name, parts)


def _parts(service: Service) -> Generator[bytes]:
    """Yield nothing once the command has begun to write, and then its output."""
    declared = selectors.declared_download(service) or {}
    turns = _turns.setdefault(service.organization_id, threading.Semaphore(AT_ONCE))
    if not turns.acquire(blocking=False):
        raise errors.NotDownloaded(
            "Other downloads of your organization are in progress. Retry when they have finished."
        )
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            ownership.check_owner(gateways.helm, service)
            target = CommandTarget.of(gateways.kubernetes, service, declared.get("component", ""))
            if not (pods := target.ready()):
                raise errors.NotDownloaded(f"No pod of {service.name} is ready.")
            command = probes.command_of(declared, service.name, service.namespace, merged_values(service))
            with closing(target.stream(pods[0], command, jobs.JOB_SECONDS)) as output:
                first = next(output, b"")
                yield from (b"", first)
                yield from output
    finally:
        turns.release()
