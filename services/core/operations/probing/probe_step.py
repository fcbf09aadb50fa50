"""The step `probe` of an operation: asks until the service answers, for a limited time, and keeps the result."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from django.utils import timezone

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Ref
from anywhere.operations import process_heartbeats
from anywhere.operations.errors import CheckAgain
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.probing import asking, problems
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import desired_release
from services.core.rules.observing import probes
from services.core.rules.observing.probes import ProbeResult, ProbeState
from services.core.selectors import effective_values

NAME = "probe"
STEP = (NAME, "Probe as a client")
PATIENCE_SECONDS = 120.0  # for a result that fails the operation: an election or a new password may take this long
BRIEF_SECONDS = 5.0  # for one that is only a warning
MIN_POLL_SECONDS, MAX_POLL_SECONDS, HOLD_SECONDS, RECHECK_SECONDS = 0.1, 5.0, 5.0, 3.0
PROBED_AT = "anywhere/probed-at"


def probe(run: Run, gateways: Gateways, service: Service, seconds: float = PATIENCE_SECONDS) -> None:
    """Run the step for a service as it was last applied."""
    with run.step(NAME):
        values = effective_values.applied_values(service) or effective_values.merged_values(service)
        wait(run, gateways, service, values, seconds=seconds)


def wait(
    run: Run,
    gateways: Gateways,
    service: Service,
    values: Mapping[str, Any],
    *,
    binding: Mapping[str, Any] | None = None,
    seconds: float = PATIENCE_SECONDS,
) -> None:
    """Probe within the step; raise OperationFailed with the probe's words if it still fails after `seconds`.

    While a watcher runs, a longer wait raises CheckAgain. The resumed handler must come back here without repeating
    its work.
    """
    began, pause, is_first = run.clock.now(), MIN_POLL_SECONDS, not run.is_resumed_in(NAME)
    end = began + (seconds if is_first else run.resumed["ends"] - run.seconds_spent())
    while True:
        result = asking.ask(gateways, service, values, binding)
        now = run.clock.now()
        if result.is_final or result.state in (ProbeState.PASSED, ProbeState.IDLE):
            break
        if now >= (end if result.state == ProbeState.FAILED else min(end, began + BRIEF_SECONDS)):
            break
        run.detail(NAME, result.message)
        if is_first:
            run.extend_deadline(2 * seconds, NAME)
            if result.pod and "command" in (probes.declared(service.version.definition, values) or {}):
                refresh_mounts(gateways, service, result.pod)
            is_first = False
        if now - began >= HOLD_SECONDS and process_heartbeats.is_running("watcher"):
            run.begin_wait(NAME, end - now)
            raise CheckAgain(RECHECK_SECONDS)
        run.sleep(pause)
        pause = min(pause * 2, MAX_POLL_SECONDS)
    run.end_wait()
    is_inconclusive = run.operation.kind == NAME and result.state in (ProbeState.UNKNOWN, ProbeState.IDLE)
    if result.verdict or (service.probe_verdict and not is_inconclusive):  # a change makes the former problem obsolete
        with desired_release.locked(service), run.fenced():
            problems.save(service, result)
    _report(run, service, result)


def refresh_mounts(gateways: Gateways, service: Service, pod: str) -> None:
    """Annotate a pod: the kubelet then mounts a changed password or setting now, not a minute later."""
    patch = {"metadata": {"annotations": {PROBED_AT: timezone.now().isoformat(timespec="seconds")}}}
    with suppress(GatewayError):
        gateways.kubernetes.patch(Ref.named("Pod", pod, service.namespace), patch)


def refresh_server_mounts(gateways: Gateways, service: Service) -> None:
    """Refresh the mounts of all pods of the package's first component."""
    for pod in CommandTarget.of(gateways.kubernetes, service, "").all():
        refresh_mounts(gateways, service, pod["metadata"]["name"])


def _report(run: Run, service: Service, result: ProbeResult) -> None:
    """Fail or warn. An operation that is only a probe fails where others warn."""
    is_requested = run.operation.kind == NAME
    if result.state == ProbeState.FAILED or (is_requested and result.verdict):
        raise failures.probe_failed(service.name, result, run.operation.kind)
    if is_requested and result.state == ProbeState.UNKNOWN:
        raise failures.probe_not_possible(service.name, result.message)
    if result.state == ProbeState.IDLE:
        run.skip(NAME, result.message)
    elif result.state == ProbeState.UNKNOWN:
        run.log(failures.not_probed(service.name, result.message), level="warning", step=NAME)
        run.skip(NAME, f"Warning: It was not probed. {result.message}")
    elif result.state == ProbeState.WARNING:
        run.log(failures.probe_warning(service.name, result.message), level="warning", step=NAME)
        run.detail(NAME, f"Warning: {result.message}")
    else:
        run.detail(NAME, result.message)
