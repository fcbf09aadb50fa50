"""Runs the job of a build, and follows its containers and their logs."""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import name_of, text_at
from anywhere.lib import redact
from anywhere.operations.run import Run
from services.builds.operations import failures
from services.builds.rules import jobs, reports
from services.core.operations import cluster_jobs

HEAD_LINES, HEAD_BYTES, TAIL_LINES = 2000, 150_000, 200  # of each container
DOING = {
    "source": "Fetching the source",
    "restore": "Restoring the cache",
    "assets": "Building the assets",
    "build": "Building",
    "push": "Pushing the image",
    "probe": "Checking that a node can pull it",
}


def delete_jobs(kubernetes: KubernetesGateway, namespace: str, owner: str, but: str = "") -> None:
    """Delete a service's build jobs, and with them their pods and Secrets."""
    cluster_jobs.delete(kubernetes, namespace, f"{jobs.LABEL}={owner}", but=but)


class BuildRun:
    """One job. `write` gets each new batch of log lines, redacted."""

    def __init__(
        self, run: Run, step: str, kubernetes: KubernetesGateway, job: jobs.BuildJob, write: Callable[[list[str]], None]
    ) -> None:
        self.run, self.step, self.kubernetes, self.job, self.write = run, step, kubernetes, job, write
        self._wait = cluster_jobs.JobWait(run, kubernetes, Ref.named("Job", job.name, job.namespace))
        self._pod: Object = {}
        self._shown = 0  # lines of the present container
        self._is_cut = False

    def start(self) -> None:
        """Create the job and its Secrets, unless an earlier attempt did."""
        delete_jobs(self.kubernetes, self.job.namespace, self.job.owner, but=self.job.name)
        cluster_jobs.start(self.kubernetes, jobs.job(self.job), jobs.secrets(self.job))  # the pod waits for them

    def wait(self, container: str) -> Mapping[str, Any]:
        """Return the `terminated` state of a container once it has done its part; else raise OperationFailed."""
        self._shown, self._is_cut = 0, False
        read_at = self.run.clock.now()
        while True:
            pod = self._read_pod()
            state = cluster_jobs.states(pod).get(container, {})
            if text_at(pod, "status", "reason"):  # such as Evicted
                raise failures.interrupted(text_at(pod, "status", "message"))
            if "terminated" in state:
                return self._ended(container, state["terminated"])
            self._check_progress(container, pod)
            if "running" in state and container not in ("source", "probe") and self.run.clock.now() - read_at >= 1:
                self._copy_log(container)
                read_at = self.run.clock.now()
            self._wait.pause(0.3, 2)

    def printed_files(self) -> bytes:
        """Return the archive that a job without a plan has printed."""
        lines = cluster_jobs.log(self.kubernetes, self._pod, "source", HEAD_LINES)
        return b"".join(b64decode(line[7:]) for line in lines if re.fullmatch(r"files: ([\w+/=]{4})+", line, re.ASCII))

    def _read_pod(self) -> Object:
        self._pod = cluster_jobs.last_pod(self.kubernetes, self._wait.job)
        if not self._pod and ((job := self.kubernetes.find(self._wait.job)) is None or cluster_jobs.has_ended(job)):
            raise failures.interrupted()
        if text_at(self._pod, "metadata", "deletionTimestamp"):
            raise failures.interrupted()
        return self._pod

    def _ended(self, container: str, ended: Mapping[str, Any]) -> Mapping[str, Any]:
        # The probe's image was pulled even if it lacks the command.
        if container == "probe" or not (self.job.plan or ended["exitCode"]):
            return ended
        lines = self._copy_log(container)
        if self._is_cut:
            lines = reports.readable(self._log(container, TAIL_LINES))
            self.write(lines)
        if ended["exitCode"]:
            raise failures.step_failed(name_of(self._pod), container, text_at(ended, "reason"), lines)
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
        lines = cluster_jobs.log(self.kubernetes, self._pod, container, tail)
        return [redact.text(line, self.run.secrets) for line in lines]

    def _check_progress(self, container: str, pod: Object) -> None:
        """Show what the container does or waits for; raise when it has been held up for too long."""
        why, is_final = self._wait.obstacle(pod)
        if "violates PodSecurity" in why and self.job.is_dockerfile:
            raise failures.needs_baseline(self.job.namespace)
        self.run.detail(self.step, why or DOING[container])
        if is_final:
            raise (
                failures.not_pullable(self.job.registry.pull, why)
                if container == "probe"
                else failures.not_started(why)
            )
