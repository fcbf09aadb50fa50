"""Runs the verbs of a package's standby command on the servers of a service."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import GatewayError, Stopped
from anywhere.kubernetes.gateway import ExecResult, KubernetesGateway, Object
from anywhere.kubernetes.objects import is_condition_true, name_of, value_at
from anywhere.lib import redact
from anywhere.lib.log_context import ContextPool
from services.core.models import Service
from services.core.operations.procedures import commands
from services.core.operations.release import ownership
from services.core.rules.commands import CommandContext, workloads
from services.standbys import errors
from services.standbys.operations import failures

BEHIND = 3  # the exit code of `replayed`
SECONDS = 20
EPOCH_SECONDS = re.compile(r"\d{1,10}(\.\d+)?")


@dataclass(frozen=True)
class ReplayState:
    """Whether a standby has reached a position; if not, the time of the last commit on its slowest server."""

    has_reached: bool
    last_commit_at: datetime | None


@dataclass(frozen=True)
class Servers:
    """The ready servers of a service. With `needs_all`, nothing is run unless all are ready."""

    service: Service
    kubernetes: KubernetesGateway
    needs_all: bool

    def run(self, *arguments: str, seconds: float = SECONDS) -> list[ExecResult]:
        """Run a verb on all of them at once; raise OperationFailed when it fails on any."""
        service, definition = self.service, self.service.version.definition
        if not (declared := definition.get("standby")):
            raise failures.unavailable(service, errors.VERSION_TOO_OLD)
        context = CommandContext(service.name, service.namespace, workloads(definition, service.name))
        workload, command = context.workload_of(declared["component"]), [*declared["command"], *arguments]

        def run_in(pod: Object) -> ExecResult:
            container = commands.container_of(pod, workload.container)
            return self.kubernetes.run(service.namespace, name_of(pod), command, container=container, seconds=seconds)

        with _reported(service), ContextPool(len(pods := self._ready_pods(workload.name))) as pool:
            results = list(pool.map(run_in, pods))
        for pod, result in zip(pods, results, strict=True):
            if result.exit_code and (arguments[0], result.exit_code) != ("replayed", BEHIND):
                output = redact.text(result.errors or result.output, service.secret_texts, 300).strip()
                raise failures.unavailable(service, f"{name_of(pod)}: {output}")
        return results

    def _ready_pods(self, workload: str) -> list[Object]:
        place = self.kubernetes, self.service.namespace, workload
        wanted = value_at(commands.find_workload(*place) or {}, "spec", "replicas") or 1
        ready = [pod for pod in commands.pods_of(*place) if is_condition_true(pod, "Ready")]
        if len(ready) < (wanted if self.needs_all else 1):
            raise failures.not_ready(self.service, len(ready), wanted)
        return ready

    def position(self, verb: str) -> str:
        """Return what the primary prints for `position` or `flush`."""
        printed = {_printed(result) for result in self.run(verb)} - {""}
        if len(printed) != 1:
            raise failures.no_primary(self.service)
        return printed.pop()

    def replay(self, position: str) -> ReplayState:
        """Return how far the servers are; none reaches the position "unknown"."""
        behind = [_printed(result) for result in self.run("replayed", position) if result.exit_code]
        times = [datetime.fromtimestamp(float(text), UTC) for text in behind if EPOCH_SECONDS.fullmatch(text)]
        return ReplayState(not behind, min(times, default=None))


def _printed(result: ExecResult) -> str:
    """Return a command's standard output, without the warnings between its lines."""
    warnings = set(result.errors.splitlines())
    return "".join(line for line in result.output.splitlines() if line not in warnings).strip()


@contextmanager
def _reported(service: Service) -> Iterator[None]:
    try:
        yield
    except Stopped:
        raise
    except GatewayError as error:
        raise failures.unreachable(service, error) from error


@contextmanager
def servers_of(
    service: Service, connect: Callable[[Any], AbstractContextManager[Gateways]], *, needs_all: bool = False
) -> Iterator[Servers]:
    """Yield the servers of a service; raise OperationFailed when its cluster does not answer."""
    with _reported(service), connect(access_of(service.cluster)) as gateways:
        ownership.check_owner(gateways.helm, service)
        yield Servers(service, gateways.kubernetes, needs_all)
