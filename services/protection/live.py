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
from anywhere.kubernetes.objects import name_of
from anywhere.lib import redact
from catalog.rules.values import find
from services.core.models import Service, ServiceState
from services.core.operations.procedures import commands
from services.core.operations.procedures.pods import CommandTarget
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
        try:
            with _turn(service.organization_id):
                return BackupList(rules.listed_backups(_run(service, declared["list"])), True)
        except (GatewayError, _NotListed) as exc:
            reason = exc.detail if isinstance(exc, GatewayError) else str(exc)
            problem = f"The backups could not be listed: {redact.text(reason, service.secret_texts, 300)}"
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
        target = CommandTarget(
            gateways.kubernetes, service.namespace, task.workload, task.container, service.secret_texts
        )
        if not (pods := target.ready()):
            raise _NotListed("no pod is ready.")
        ran = target.run(pods[0], task.argv_for(name_of(pods[0])), LIST_SECONDS)
    if ran.exit_code:
        raise _NotListed(" ".join(ran.error_lines))
    return "\n".join(ran.lines)
