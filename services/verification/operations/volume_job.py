"""Fills a server's volume, or changes its permissions, from a Job beside the server."""

from __future__ import annotations

from dataclasses import dataclass

from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.kubernetes.objects import text_at
from anywhere.kubernetes.release_health.workload_pods import mounted_claims
from anywhere.lib import quantities
from services.backups.rules import jobs
from services.core.models import Service
from services.core.operations import cluster_jobs
from services.core.operations.procedures.pods import CommandTarget
from services.verification import errors
from services.verification.operations.ledger_job import ASK_SECONDS, job_of, start_job
from services.verification.operations.progress import StepProgress
from services.verification.rules import volumes

FILL_SECONDS, FULL_SECONDS = 300, 30


@dataclass(frozen=True)
class VolumeJob:
    """The Job on the first volume of a pod. Its methods return why the check cannot be made, or ""."""

    progress: StepProgress
    kubernetes: KubernetesGateway
    service: Service
    server: str  # the name of the pod

    @property
    def job(self) -> Ref:
        """Return the reference of its Job."""
        return job_of(self.progress, self.service, "volume")

    def start(self) -> str:
        """Start the Job, which does nothing yet."""

        def started() -> str:
            namespace = self.service.namespace
            server = self.kubernetes.get(Ref.named("Pod", self.server, namespace))
            if not (name := min(mounted_claims(server), default="")):
                return errors.NO_VOLUME
            claim = self.kubernetes.get(Ref.named("PersistentVolumeClaim", name, namespace))
            if (mount := jobs.mount_of(claim, [server])) is None:
                return errors.NO_VOLUME
            if jobs.is_exclusive(mount):
                return errors.VOLUME_EXCLUSIVE
            self.progress.save("bytes", quantities.number(text_at(claim, "status", "capacity", "storage") or 0))
            pod = volumes.pod(mount, name, text_at(server, "spec", "nodeName"))
            start_job(self.progress, self.kubernetes, self.job, pod)
            return ""

        return str(self.progress.once("volume", started))

    def why_not_filled(self) -> str:
        """Look at the volume's file system."""
        size = self.progress.get("bytes")
        return str(self.progress.once("inspected", lambda: volumes.why_not_filled(self._run("inspect"), size)))

    def fill_and_free(self) -> str:
        """Keep the volume full for FULL_SECONDS."""
        progress = self.progress
        progress.once("filling", lambda: self._run("fill", str(int(progress.get("bytes") * 1.1 / 1024))))
        if is_full := progress.until("full", lambda: self._run("state") == "full", FILL_SECONDS, "Filling the volume"):
            progress.pause("held", FULL_SECONDS, "The volume is full")
            is_full = progress.once("still-full", lambda: self._run("state") == "full")
        self.delete()
        return "" if is_full else errors.NOT_FULL

    def make_group_writable(self) -> str:
        """Set the group permissions that the kubelet sets for fsGroup."""
        count = self.progress.once("shared", lambda: self._run("share"))
        self.delete()
        return "" if count.isdecimal() and int(count) else errors.NOT_GROUP_WRITABLE

    def delete(self) -> None:
        """Delete the Job, which frees the space."""
        self.kubernetes.delete(self.job)

    def _run(self, verb: str, *arguments: str) -> str:
        """Return what a verb prints; "" once the pod has ended."""
        target = CommandTarget(self.kubernetes, self.service.namespace, self.job.name, volumes.CONTAINER)
        pod = cluster_jobs.last_pod(self.kubernetes, self.job)
        if not any("running" in state for state in cluster_jobs.states(pod).values()):
            return ""
        return target.run(pod, volumes.command(verb, *arguments), ASK_SECONDS).answer
