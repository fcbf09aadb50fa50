"""Runs a Job of the portal's own in a cluster, such as a backup or a build: its start, its pod and its log."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, Invalid, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.health.pods import is_api_outage
from anywhere.kubernetes.objects import condition, is_condition_true, mapping_at, mappings_at, name_of, text_at
from anywhere.kubernetes.release_health.event_causes import events_about
from anywhere.operations.run import Run

START_SECONDS, REFUSED_SECONDS = 600, 30


def start(kubernetes: KubernetesGateway, job: Object, secrets: Iterable[Object]) -> None:
    """Create a Job unless an earlier attempt did, and the Secrets that are deleted with it."""
    live = kubernetes.find(Ref.of(job)) or kubernetes.create(job)
    for secret in secrets:
        kubernetes.apply({**secret, "metadata": owned_by(secret["metadata"], live)})


def owned_by(metadata: Object, owner: Object) -> Object:
    """Return the metadata of an object that is deleted with its owner."""
    reference = {key: owner[key] for key in ("apiVersion", "kind")} | {"name": name_of(owner)}
    return {**metadata, "ownerReferences": [{**reference, "uid": owner["metadata"]["uid"]}]}


def delete(kubernetes: KubernetesGateway, namespace: str, selector: str, *, prefix: str = "", but: str = "") -> None:
    """Delete the Jobs with these labels whose names begin with `prefix`, and with them their pods and Secrets."""
    for name in map(name_of, kubernetes.list(kinds.collection("Job"), namespace, label_selector=selector)):
        if name.startswith(prefix) and name != but:
            kubernetes.delete(Ref.named("Job", name, namespace))


def has_ended(job: Object) -> bool:
    """Return whether a Job has succeeded or failed."""
    return is_condition_true(job, "Complete") or is_condition_true(job, "Failed")


def is_done(job: Object, pod: Object) -> bool:
    """Return whether a Job has ended or all containers of its pod have succeeded, which the Job shows seconds later."""
    codes = {mapping_at(state, "terminated").get("exitCode") for state in states(pod).values()}
    return has_ended(job) or (codes == {0} and bool(mappings_at(pod, "status", "containerStatuses")))


def last_pod(kubernetes: KubernetesGateway, job: Ref) -> Object:
    """Return the newest pod of a Job; empty while it has none."""
    selector = f"batch.kubernetes.io/job-name={job.name}"
    pods = kubernetes.list(kinds.collection("Pod"), job.namespace, label_selector=selector)
    return max(pods, key=lambda pod: text_at(pod, "metadata", "creationTimestamp"), default={})


def states(pod: Object) -> dict[str, Mapping[str, Any]]:
    """Return the state of each container, in the order in which they run."""
    statuses = mappings_at(pod, "status", "initContainerStatuses") + mappings_at(pod, "status", "containerStatuses")
    return {one["name"]: mapping_at(one, "state") for one in statuses}


def log(kubernetes: KubernetesGateway, pod: Object, container: str, tail: int) -> list[str]:
    """Return the last lines of a container's log, not redacted; none if it is gone or has not started."""
    try:
        return kubernetes.logs(pod["metadata"]["namespace"], name_of(pod), container, tail=tail)
    except NotFound, Invalid:
        return []


def _why_no_pod(kubernetes: KubernetesGateway, job: Ref) -> str:
    """Return the cluster's refusal of a Job's pod, if there is one."""
    events = []
    with suppress(Forbidden):
        selector = f"involvedObject.name={job.name}"
        events = kubernetes.list(kinds.collection("Event"), job.namespace, field_selector=selector)
    refusals = (one for one in events_about(events, "Job", job.name) if one.get("reason") == "FailedCreate")
    return text_at(next(refusals, {}), "message")


def refusal_of(kubernetes: KubernetesGateway, job: Ref, pod: Object) -> str:
    """Return why the cluster does not create a Job's pod, or does not start a container of it; "" if it does."""
    waiting = (text_at(state, "waiting", "message") for state in states(pod).values())
    return next(filter(None, waiting), "") if pod else _why_no_pod(kubernetes, job)


class JobWait:
    """The wait for one Job, which knows for how long the Job has been held up."""

    def __init__(self, run: Run, kubernetes: KubernetesGateway, job: Ref) -> None:
        self.run, self.kubernetes, self.job = run, kubernetes, job
        self._began = run.clock.now()
        self._refused_since: float | None = None

    def obstacle(self, pod: Object, patience: float = REFUSED_SECONDS) -> tuple[str, bool]:
        """Return what holds up the Job with this pod, in the cluster's words, and whether to give up.

        A refusal of the pod or of a container is borne for `patience` seconds, any other delay for START_SECONDS.
        """
        now, containers = self.run.clock.now(), states(pod).values()
        refusal = refusal_of(self.kubernetes, self.job, pod)
        if not refusal or is_api_outage(refusal) or self._refused_since is None:
            self._refused_since = now
        message = refusal or text_at(condition(pod, "PodScheduled"), "message")
        if now - self._began > START_SECONDS and not any(state.keys() - {"waiting"} for state in containers):
            return message or ("Its pod is pending." if pod else "The cluster has not created its pod."), True
        return message, now - self._refused_since > patience

    def until(
        self,
        is_reached: Callable[[Object, Object], bool],
        step: str,
        patience: float = REFUSED_SECONDS,
        label: str = "",
    ) -> str:
        """Wait until a condition holds for the Job and its pod, and return ""; or return why the Job does not start."""
        shown = None
        while not is_reached(self.kubernetes.get(self.job), pod := last_pod(self.kubernetes, self.job)):
            why, is_final = self.obstacle(pod, patience)
            if is_final:
                return why or "The cluster has not started it."
            if why != shown:
                self.run.detail(step, ": ".join(filter(None, (label, shown := why))))
            self.pause(1, 3)
        return ""

    def pause(self, at_first: float, later: float) -> None:
        """Sleep between two looks: briefly during the first minute, then longer."""
        self.run.sleep(at_first if self.run.clock.now() - self._began < 60 else later)
