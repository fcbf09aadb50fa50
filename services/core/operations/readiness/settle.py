"""Waits until the applied objects are ready, and fails early with the exact cause when they will not be."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import takewhile
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.health import Cause, images
from anywhere.kubernetes.release_health import cause, service_health, waits_for_work, workload_rows
from anywhere.kubernetes.release_health.event_causes import events_about
from anywhere.lib import redact
from anywhere.operations import process_heartbeats
from anywhere.operations.errors import CheckAgain
from anywhere.operations.run import Run
from services.core.models import Service, ServiceState
from services.core.operations import failures
from services.core.operations.readiness import wrong_port
from services.core.operations.readiness.broken_pods import delete_blocking_pods
from services.core.operations.release.live_objects import LiveObjects, read_live_objects
from services.core.rules.observing.containers import LOG_REMOVED
from services.core.rules.observing.probes import last_exception

TIMEOUT_SECONDS = 600  # Deployment's own progressDeadlineSeconds default
MIN_POLL_SECONDS, MAX_POLL_SECONDS, BACKOFF_FACTOR = 0.05, 1.5, 1.5
CONFIRM_SECONDS = 3.0  # `cause` returns only what waiting does not fix; it must persist this long
CONFIRM_SECONDS_BY_CAUSE = {
    "workload.no_service_account": 30.0
}  # a new namespace gets its service account a moment later, or after an outage
SECOND_PULL_SECONDS = 30.0  # the kubelet pulls again after ten
LOG_LINES = 20
HOLD_SECONDS = 2.0  # until then, polling notices readiness sooner than the watcher does
RECHECK_SECONDS = (2, 5, 10, 20, 30)  # the longest that is safe: for changes that no watcher reports
SWEEP_SECONDS = 5  # the sweeper resumes an operation up to this much later than it is due


def settle(
    run: Run,
    gateways: Gateways,
    service: Service,
    manifest: Sequence[Mapping[str, Any]],
    step: str = "settle",
    *,
    until: Callable[[LiveObjects], bool] = lambda seen: True,
    seconds: int = TIMEOUT_SECONDS,
) -> LiveObjects:
    """Return the live objects once all are ready; raise OperationFailed with the cause when they will not be.

    Jobs get the same timeout as other objects; a Job that is still running then has started successfully and may take
    hours. `until` is an additional condition that must be true besides health.

    While a watcher runs, a longer wait raises CheckAgain. The resumed handler must come back here without repeating
    its work, and before any other call of this function.
    """
    namespace, began = service.namespace, run.clock.now()
    is_wakeable = run.is_resumed_in(step)
    end = began + (run.resumed["ends"] - run.seconds_spent() if is_wakeable else seconds)
    pause, blamed, blamed_since = MAX_POLL_SECONDS if is_wakeable else MIN_POLL_SECONDS, "", 0.0
    while True:
        run.raise_if_cancelled()
        if not is_wakeable and run.clock.now() - began >= HOLD_SECONDS:
            run.begin_wait(step, end - run.clock.now())
            is_wakeable = True
        with_events = is_wakeable or pause > MIN_POLL_SECONDS
        seen = read_live_objects(gateways.kubernetes, manifest, namespace, events=with_events)
        run.show_workloads(workload_rows(seen.objects, seen.pods))
        now = datetime.now(UTC)
        health = service_health(seen.objects, seen.pods, seen.claims, seen.events, now)
        if not seen.missing and health.verdict in {"healthy", "suspended"} and until(seen):
            run.detail(step, "")
            break
        reason = f"{health.reason} {images.WHY.get(health.code, '')}".strip()
        run.detail(step, reason)
        delete_blocking_pods(run, gateways, service, seen)
        app = next(wrong_port.starting_apps(service, seen.pods), None)
        why = wrong_port.check(run, gateways, service, app, now) if app else None
        why = why or cause(seen.objects, seen.pods, seen.events, seen.claims, now)
        if why is None or _waits_for_a_leaving_pod(gateways, why):
            blamed = ""
        elif why.code != blamed:
            blamed, blamed_since = why.code, run.clock.now()
        elif run.clock.now() - blamed_since >= _confirm_seconds(why, seen):
            log_tail = [redact.text(line, run.secrets, 400) for line in _log_tail(gateways, why, namespace)]
            raise failures.unhealthy(_with_exception(why, log_tail), log_tail, run.operation.kind)
        if run.clock.now() > end:
            if not seen.missing and waits_for_work(seen.objects, seen.pods, seen.claims, seen.events, now):
                break
            missing = [f"{ref.kind} {ref.name}" for ref in seen.missing[:3]]
            raise failures.not_ready_in_time(reason, missing, seconds // 60, run.operation.kind)
        if is_wakeable and why is None:
            is_watched = service.state == ServiceState.PRESENT
            pauses = (RECHECK_SECONDS[:2] if app else RECHECK_SECONDS) if is_watched else RECHECK_SECONDS[:1]
            _suspend(seen, now, min(end - run.clock.now(), run.seconds_left()), pauses)
        run.sleep(pause)
        pause = min(pause * BACKOFF_FACTOR, MAX_POLL_SECONDS)
    run.end_wait()
    return seen


def _waits_for_a_leaving_pod(gateways: Gateways, why: Cause) -> bool:
    """Return whether a pod that is shutting down may be what keeps another one from a node."""
    if why.code != "placement.rules" or "anti-affinity" not in why.message:
        return False
    pods = gateways.kubernetes.list(kinds.collection("Pod"), why.namespace)
    return any(pod["metadata"].get("deletionTimestamp") for pod in pods)


def _confirm_seconds(why: Cause, seen: LiveObjects) -> float:
    """Return how long a cause must last. A busy API server lets a node read a new pod's pull Secret too late."""
    reasons = {event.get("reason") for event in events_about(seen.events, why.kind, why.name)}
    if why.code.startswith("image.") and "FailedToRetrieveImagePullSecret" in reasons:
        return SECOND_PULL_SECONDS
    return CONFIRM_SECONDS_BY_CAUSE.get(why.code, CONFIRM_SECONDS)


def _suspend(seen: LiveObjects, now: datetime, seconds_left: float, pauses: Sequence[int]) -> None:
    """Raise CheckAgain, so as to be back before time alone fails the wait; return if that is near or nobody watches."""

    def cannot_fail_within(pause: int) -> bool:
        latest = pause + SWEEP_SECONDS
        then = now + timedelta(seconds=latest)
        return latest < seconds_left and cause(seen.objects, seen.pods, seen.events, seen.claims, then) is None

    if process_heartbeats.is_running("watcher") and (safe := list(takewhile(cannot_fail_within, pauses))):
        raise CheckAgain(safe[-1])


def _with_exception(why: Cause, log_tail: Sequence[str]) -> Cause:
    """Return the cause with the log's error where the kubelet says nothing, or only that it backs off."""
    if not (log_tail and why.code == "container.exited" and (not why.message or why.message.startswith("back-off "))):
        return why
    return replace(why, detail=f"Its log says: {last_exception(log_tail) or log_tail[-1]}")


def _log_tail(gateways: Gateways, why: Cause, namespace: str) -> list[str]:
    if why.kind != "Pod" or not why.container:
        return []
    for previous in (True, False):
        try:
            lines = gateways.kubernetes.logs(
                namespace, why.name, why.container, tail=LOG_LINES, previous=previous
            )  # fmt: skip
        except GatewayError:
            continue
        if lines and not lines[0].startswith(LOG_REMOVED):
            return lines
    return []
