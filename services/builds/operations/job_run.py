"""Runs the job of a build, and follows its containers and their logs."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, Invalid, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import condition, is_condition_true, mapping_at, mappings_at, name_of, text_at
from anywhere.lib import redact
from anywhere.operations.run import Run
from services.builds.operations import failures
from services.builds.rules import jobs, reports

HEAD_LINES, HEAD_BYTES, TAIL_LINES = 2000, 150_000, 200  # of each container
UNSCHEDULED_SECONDS, REFUSED_SECONDS = 600, 30
DOING = {
    "source": "Fetching the source",
    "restore": "Restoring the cache",
    "build": "Building",
    "push": "Pushing the image",
    "probe": "Checking that a node can pull it",
}


def delete_jobs(kubernetes: KubernetesGateway, namespace: str, owner: str, but: str = "") -> None:
    """Delete a service's build jobs, and with them their pods and Secrets."""
    for job in kubernetes.list(kinds.collection("Job"), namespace, label_selector=f"{jobs.LABEL}={owner}"):
        if name_of(job) != but:
            kubernetes.delete(Ref.of(job))


class BuildRun:
    """One job. `write` gets each new batch of log lines, redacted."""

    def __init__(
        self, run: Run, step: str, kubernetes: KubernetesGateway, job: jobs.BuildJob, write: Callable[[list[str]], None]
    ) -> None:
        self.run, self.step, self.kubernetes, self.job, self.write = run, step, kubernetes, job, write
        self._began = run.clock.now()
        self._pod = ""
        self._shown = 0  # lines of the present container
        self._is_cut = False
        self._blocked_since: float | None = None

    def start(self) -> None:
        """Create the job and its Secrets, unless an earlier attempt did."""
        kubernetes, job, secrets = self.kubernetes, jobs.job(self.job), jobs.secrets(self.job)
        delete_jobs(kubernetes, self.job.namespace, self.job.owner, but=self.job.name)
        live = kubernetes.find(Ref.of(job)) or kubernetes.create(job)
        owner = {"apiVersion": "batch/v1", "kind": "Job", "name": self.job.name, "uid": live["metadata"]["uid"]}
        for secret in secrets:  # the pod waits for them
            secret["metadata"]["ownerReferences"] = [owner]
            kubernetes.apply(secret)

    def wait(self, container: str) -> Mapping[str, Any]:
        """Return the `terminated` state of a container once it has done its part; else raise OperationFailed."""
        self._shown, self._is_cut, self._blocked_since = 0, False, None
        read_at = self.run.clock.now()
        while True:
            pod = self._read_pod()
            statuses = mappings_at(pod, "status", "initContainerStatuses") + mappings_at(
                pod, "status", "containerStatuses"
            )
            state = next((mapping_at(one, "state") for one in statuses if one["name"] == container), {})
            if text_at(pod, "status", "reason"):  # such as Evicted
                raise failures.interrupted(text_at(pod, "status", "message"))
            if "terminated" in state:
                return self._ended(container, state["terminated"])
            self._check_progress(container, pod, state)
            if "running" in state and container not in ("source", "probe") and self.run.clock.now() - read_at >= 1:
                self._copy_log(container)
                read_at = self.run.clock.now()
            self.run.sleep(0.3 if self.run.clock.now() - self._began < 60 else 2)

    def _read_pod(self) -> Object:
        selector = f"batch.kubernetes.io/job-name={self.job.name}"
        pods = self.kubernetes.list(kinds.collection("Pod"), self.job.namespace, label_selector=selector)
        if not pods:
            job = self.kubernetes.find(Ref.named("Job", self.job.name, self.job.namespace))
            if job is None or is_condition_true(job, "Failed") or is_condition_true(job, "Complete"):
                raise failures.interrupted()
            return {}
        if text_at(pods[0], "metadata", "deletionTimestamp"):
            raise failures.interrupted()
        self._pod = name_of(pods[0])
        return pods[0]

    def _ended(self, container: str, ended: Mapping[str, Any]) -> Mapping[str, Any]:
        # The probe's image was pulled even if it lacks the command.
        if container == "probe" or (container == "source" and ended["exitCode"] == jobs.OTHER_RUNTIME):
            return ended
        lines = self._copy_log(container)
        if self._is_cut:
            lines = reports.readable(self._log(container, TAIL_LINES))
            self.write(lines)
        if ended["exitCode"]:
            raise failures.step_failed(self._pod, container, text_at(ended, "reason"), lines)
        return ended

    def _copy_log(self, container: str) -> Sequence[str]:
        lines = [] if self._is_cut else self._log(container, HEAD_LINES)
        if len(lines) >= HEAD_LINES or sum(len(line.encode()) for line in lines) > HEAD_BYTES:
            self._is_cut = True
            self.write([f"The log is too long. Its last {TAIL_LINES} lines follow when this step ends."])
        elif len(lines) > self._shown:
            self.write(reports.readable(lines[self._shown :]))
            self._shown = len(lines)
        return reports.readable(lines)

    def _log(self, container: str, tail: int) -> list[str]:
        try:
            lines = self.kubernetes.logs(self.job.namespace, self._pod, container, tail=tail)
        except (NotFound, Invalid):
            return []
        return [redact.text(line, self.run.secrets) for line in lines]

    def _check_progress(self, container: str, pod: Object, state: Mapping[str, Any]) -> None:
        """Show what the container does or waits for; raise when it has been held up for too long."""
        unscheduled = text_at(condition(pod, "PodScheduled"), "message")
        refusal = text_at(state, "waiting", "message") if pod else self._why_no_pod()
        if "violates PodSecurity" in refusal and self.job.runtime == "dockerfile":
            raise failures.needs_baseline(self.job.namespace)
        self.run.detail(self.step, refusal or unscheduled or DOING[container])
        now = self.run.clock.now()
        if (unscheduled or not pod) and now - self._began > UNSCHEDULED_SECONDS:
            raise failures.not_started(unscheduled)
        if not refusal:
            self._blocked_since = None
        elif self._blocked_since is None:
            self._blocked_since = now
        elif now - self._blocked_since > REFUSED_SECONDS:
            if container == "probe":
                raise failures.not_pullable(self.job.registry.pull, refusal)
            raise failures.not_started(refusal)

    def _why_no_pod(self) -> str:
        selector = f"involvedObject.name={self.job.name}"
        with suppress(Forbidden):
            events = self.kubernetes.list(kinds.collection("Event"), self.job.namespace, field_selector=selector)
            return next((text_at(one, "message") for one in events if one.get("reason") == "FailedCreate"), "")
        return ""
