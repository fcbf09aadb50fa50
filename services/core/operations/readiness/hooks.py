"""The hooks of a chart while Helm waits for them: their time limit, their progress and the output of a failed one."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator, Sequence, Set
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.health import Cause
from anywhere.kubernetes.objects import hook_events
from anywhere.kubernetes.release_health import cause, service_health
from anywhere.lib import redact
from anywhere.operations.errors import OperationFailed
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.readiness.settle import CONFIRM_SECONDS, LOG_LINES
from services.core.operations.release.live_objects import LiveObjects, read_live_objects
from services.core.rules.apply.refused_apply import hook_failed, hook_timed_out
from services.core.rules.observing import probes

DEFAULT_SECONDS = 30 * 60
FIRST_POLL_SECONDS, POLL_SECONDS = 1.0, 2.0
TRACE_LINES = 200  # in Ruby and Java, an exception stands above its whole stack
AWAITED_KINDS = ("Job", "Pod")  # the kinds of hook that Helm waits for
RETRIED_BY_JOB = {"container.exited", "container.out_of_memory"}  # the Job has its own retry limit
INSTALL_AND_UPGRADE_EVENTS = {"pre-install", "post-install", "pre-upgrade", "post-upgrade"}


def timeout_for(service: Service) -> int:
    """Return the timeout of one hook: the service's setting, else the package's, else half an hour."""
    of_package = (service.version.definition.get("hooks") or {}).get("timeoutSeconds")
    return int(service.hook_seconds or of_package or DEFAULT_SECONDS)


def awaited_hooks(objects: Sequence[Object], events: Set[str] = INSTALL_AND_UPGRADE_EVENTS) -> list[Object]:
    """Return the hooks among rendered objects that run something at these events."""
    awaited = (obj for obj in objects if obj.get("kind") in AWAITED_KINDS)
    return [obj for obj in awaited if hook_events(obj) & events]


class HookWatcher(threading.Thread):
    """Polls the hooks while Helm waits, since Helm reports nothing until they finish.

    A hook may be deleted the moment it fails, so the last output is kept as it is seen.
    """

    def __init__(self, gateways: Gateways, hooks: Sequence[Object], namespace: str) -> None:
        super().__init__(name="hooks", daemon=True)
        self.gateways, self.hooks, self.namespace = gateways, hooks, namespace
        self.doing = ""  # progress text to show
        self.hopeless: Cause | None = None  # why waiting longer does not help
        self.last: tuple[str, str, list[str]] = ("", "", [])  # hook, pod, its last output
        self._done = threading.Event()

    def run(self) -> None:
        """Poll the hooks until `stop` is called."""
        blamed, since, pause = "", 0.0, FIRST_POLL_SECONDS
        while not self._done.wait(pause):
            pause = POLL_SECONDS
            try:
                why = self.check()
            except GatewayError:
                continue
            if why is None or why.code != blamed:
                blamed, since = why.code if why else "", time.monotonic()
            elif time.monotonic() - since >= CONFIRM_SECONDS:
                self.hopeless = why

    def check(self) -> Cause | None:
        """Return why a hook cannot start, None while it runs or if there is no hook; also record its output."""
        for hook in self.hooks:
            seen = read_live_objects(self.gateways.kubernetes, [hook], self.namespace)
            if not seen.pods or _has_status(seen, "Complete", "Succeeded"):
                continue
            self._read(hook["metadata"]["name"], seen)
            if _has_status(seen, "Failed", "Failed"):
                return None
            now = datetime.now(UTC)
            health = service_health(seen.objects, seen.pods, seen.claims, seen.events, now)
            self.doing = f"{hook['metadata']['name']}: {health.reason}"
            found = cause(seen.objects, seen.pods, seen.events, seen.claims, now)
            return found if found and found.code not in RETRIED_BY_JOB else None
        return None

    def _read(self, hook: str, seen: LiveObjects) -> None:
        pod = max(seen.pods, key=lambda one: str(one["metadata"].get("creationTimestamp")))["metadata"]["name"]
        try:
            lines = self.gateways.kubernetes.logs(self.namespace, pod, tail=TRACE_LINES)
        except GatewayError:
            return  # it has not started
        if lines or self.last[0] != hook:
            self.last = (hook, pod, lines)

    def stop(self) -> None:
        """Stop the polling and wait for the thread."""
        self._done.set()
        self.join(5)


def _has_status(seen: LiveObjects, condition: str, phase: str) -> bool:
    """Return whether the Job has a condition, or the Pod is in a phase."""
    statuses = [obj.get("status") or {} for obj in seen.objects]
    return any(
        status.get("phase") == phase
        or any(c.get("type") == condition and c.get("status") == "True" for c in status.get("conditions") or [])
        for status in statuses
    )


@contextmanager
def watched(
    run: Run,
    gateways: Gateways,
    objects: Sequence[Object],
    namespace: str,
    events: Set[str] = INSTALL_AND_UPGRADE_EVENTS,
) -> Iterator[HookWatcher]:
    """Watch the hooks in the background while Helm runs in the `with` block."""
    watch = HookWatcher(gateways, awaited_hooks(objects, events), namespace)
    if not watch.hooks:
        yield watch
        return
    watch.start()
    try:
        yield watch
    finally:
        watch.stop()


def failure(run: Run, watch: HookWatcher, message: str) -> OperationFailed | None:
    """Poll the hooks once more; return the failure of the last one seen, with its output, or None if none was seen."""
    try:
        watch.check()
    except GatewayError:
        pass  # what was seen before is reported
    hook, pod, lines = watch.last
    why = watch.hopeless
    if not hook and why is None:
        return None
    shown = [redact.text(line, run.secrets, 400) for line in lines]
    cause_document: dict[str, Any] = {"kind": "Pod", "name": pod, "reason": "helm.hook_failed", "message": message}
    title = f"The hook {hook} failed"
    ways = [hook_failed()]
    if why is not None:
        cause_document |= {"kind": why.kind, "name": why.name, "reason": why.code, "message": why.detail}
        title = f"The hook cannot run: {why.title}"
    elif "timed out" in message or "deadline exceeded" in message:
        title = f"The hook {hook} did not finish in time"
        ways.insert(0, hook_timed_out())
    return OperationFailed(
        f"{title}. {probes.last_words(shown) if shown and why is None else message}",
        code="helm.hook_failed",
        title=title,
        whose=why.whose if why else "package",
        cause={**cause_document, "log_tail": shown[-LOG_LINES:]},
        kept=failures.KEEP_APPLIED,
        next=failures.next_actions(run.operation.kind, ways),
    )
