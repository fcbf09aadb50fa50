"""The backups in a service's object store, listed on demand by its package's command in one of its pods."""

from __future__ import annotations

import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.objects import is_condition_true
from anywhere.lib import redact
from catalog.rules.values import find
from services.core.models import Service, ServiceState
from services.core.operations.procedures import commands
from services.core.operations.release import ownership
from services.core.selectors.effective_values import last_running_values
from services.protection import rules, selectors

LIST_SECONDS = 20
AT_ONCE = 2  # listings of one organization in a process: each holds a web thread while the store is silent
_turns: dict[UUID, threading.Semaphore] = {}


@dataclass(frozen=True)
class BackupList:
    """Backups, newest first. Unless `is_complete`, they are only those that were taken through the portal."""

    results: list[rules.Backup]
    is_complete: bool
    problem: str = ""


class _NotListed(Exception):
    """The command did not list the backups; the argument says why."""


def read_backups(service: Service) -> BackupList:
    """Return the backups in the object store; where it cannot be asked, those that the portal has on record."""
    declared, problem = selectors.declared_backups(service), ""
    has_containers = service.state == ServiceState.PRESENT and not service.cluster.is_practice
    if has_containers and "list" in declared and find(last_running_values(service), declared["enabled"]):
        secrets = service.secret_texts
        try:
            with _turn(service.organization_id):
                output = _run(service, declared["list"])
            return BackupList(rules.listed_backups(redact.text(output, secrets, len(output) + 1000)), True)
        except (GatewayError, _NotListed) as exc:
            reason = exc.detail if isinstance(exc, GatewayError) else str(exc)
            problem = f"The backups could not be listed: {redact.text(reason, secrets, 300)}"
    return BackupList(selectors.recorded_backups(service), False, problem)


@contextmanager
def _turn(organization: UUID) -> Iterator[None]:
    turns = _turns.setdefault(organization, threading.Semaphore(AT_ONCE))
    if not turns.acquire(blocking=False):
        raise _NotListed("other lists of your organization are being read. Reload the page.")
    try:
        yield
    finally:
        turns.release()


def _run(service: Service, command: Mapping[str, Any]) -> str:
    with open_cluster(access_of(service.cluster)) as gateways:
        ownership.check_owner(gateways.helm, service)
        task = commands.plan_tasks(gateways.kubernetes, service, "list", [command])[0]
        pods = commands.pods_of(gateways.kubernetes, service.namespace, task.workload)
        pod = next((pod["metadata"]["name"] for pod in pods if is_condition_true(pod, "Ready")), None)
        if pod is None:
            raise _NotListed("no pod is ready.")
        ran = gateways.kubernetes.run(
            service.namespace, pod, task.argv_for(pod), container=task.container or None, seconds=LIST_SECONDS
        )
    if ran.exit_code:
        raise _NotListed((ran.errors or ran.output).strip() or f"the command ended with exit code {ran.exit_code}.")
    return ran.output
