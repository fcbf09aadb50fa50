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
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.kubernetes.objects import name_of
from anywhere.lib.log_context import ContextPool
from services.core.models import Service
from services.core.operations.procedures.pods import CommandResult, CommandTarget
from services.core.operations.release import ownership
from services.standbys import errors
from services.standbys.operations import failures

BEHIND, PRIMARY = 3, 4  # exit codes of `replayed`
SECONDS = 20
EPOCH_SECONDS = re.compile(r"\d{1,10}(\.\d+)?")
PROGRESS = re.compile(r"\d+ [a-z]+ left")


@dataclass(frozen=True)
class ReplayState:
    """Whether a standby has reached a position; if not, the time of the last commit on its slowest server."""

    has_reached: bool
    last_commit_at: datetime | None
    progress: str = ""


@dataclass(frozen=True)
class Servers:
    """The ready servers of a service. With `needs_all`, nothing is run unless all are ready."""

    service: Service
    kubernetes: KubernetesGateway
    needs_all: bool

    def run(self, *arguments: str, seconds: float = SECONDS) -> list[CommandResult]:
        """Run a verb on all of them at once; raise OperationFailed when it fails on any."""
        service = self.service
        if not (declared := service.version.definition.get("standby")):
            raise failures.unavailable(service, errors.VERSION_TOO_OLD)
        if arguments[0] == "replayed" and arguments[1] != "unknown":  # without the source, a mirror need not run
            declared = declared.get("mirror", declared)
        target = CommandTarget.of(self.kubernetes, service, declared["component"])
        with reported(service):
            wanted, pods = target.replicas() or 1, target.ready()
            if len(pods) < (wanted if self.needs_all else 1):
                raise failures.not_ready(service, len(pods), wanted)
            with ContextPool(len(pods)) as pool:
                results = list(pool.map(lambda pod: target.run(pod, [*declared["command"], *arguments], seconds), pods))
        for pod, result in zip(pods, results, strict=True):
            if (arguments[0], result.exit_code) == ("replayed", PRIMARY):
                raise failures.unavailable(service, errors.IS_PRIMARY)
            if result.exit_code and (arguments[0], result.exit_code) != ("replayed", BEHIND):
                raise failures.unavailable(service, f"{name_of(pod)}: {' '.join(result.error_lines)[:300]}")
        return results

    def position(self, verb: str) -> str:
        """Return what the primary prints for `position` or `flush`."""
        printed = {result.answer for result in self.run(verb)} - {""}
        if len(printed) != 1:
            raise failures.no_primary(self.service)
        return printed.pop()

    def replay(self, position: str) -> ReplayState:
        """Return how far the servers are; none reaches the position "unknown"."""
        behind = [result for result in self.run("replayed", position) if result.exit_code]
        lines = [line for result in behind for line in result.answer.splitlines()]
        times = [datetime.fromtimestamp(float(text), UTC) for text in lines if EPOCH_SECONDS.fullmatch(text)]
        progress = next((text[:100] for text in lines if PROGRESS.fullmatch(text)), "")
        return ReplayState(not behind, min(times, default=None), progress)


@contextmanager
def reported(service: Service) -> Iterator[None]:
    """Turn an error of the service's cluster into a failure that is not tried again."""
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
    with reported(service), connect(access_of(service.cluster)) as gateways:
        ownership.check_owner(gateways.helm, service)
        yield Servers(service, gateways.kubernetes, needs_all)
