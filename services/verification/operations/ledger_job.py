"""Runs the ledger of one check as a Job, and asks its pod what was acknowledged and what is stored."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import text_at
from services.backups import selectors as backups
from services.backups.rules import jobs
from services.core.models import Service
from services.core.operations import cluster_jobs
from services.core.operations.procedures.pods import CommandTarget
from services.core.selectors.bindings import secret_of
from services.verification import errors
from services.verification.operations.progress import StepProgress
from services.verification.rules import ledger

FLOW_SECONDS, READ_SECONDS, ASK_SECONDS = 180, 120, 30
FLOWING = 3  # so many new writes show that they flow
MAX_BYTES = 16 * 1024 * 1024


def start_job(
    progress: StepProgress, kubernetes: KubernetesGateway, job: Ref, pod: Object, secrets: Iterable[Object] = ()
) -> None:
    """Start a Job of a check, and return once its container has started."""
    meta = {"name": job.name, "namespace": job.namespace, "labels": {ledger.LABEL: str(progress.run.operation.pk)}}
    cluster_jobs.start(kubernetes, jobs.job(meta, pod), [{**one, "metadata": meta} for one in secrets])

    def has_started(live: Object, its_pod: Object) -> bool:
        return cluster_jobs.has_ended(live) or any(one.keys() - {"waiting"} for one in _states(its_pod))

    if why := cluster_jobs.JobWait(progress.run, kubernetes, job).until(has_started, progress.step):
        raise errors.ledger_not_started(why)


def job_of(progress: StepProgress, service: Service, purpose: str) -> Ref:
    """Return the reference of a check's Job."""
    mark = hashlib.sha256(f"{progress.step}:{purpose}".encode()).hexdigest()[:12]
    return Ref.named("Job", f"{purpose}-{mark}", service.namespace)


def _states(pod: Object) -> Iterable[Mapping[str, object]]:
    return cluster_jobs.states(pod).values()


@dataclass(frozen=True)
class LedgerJob:
    """The ledger of a check. Its record is in its pod, so the check fails if that pod is lost."""

    progress: StepProgress
    kubernetes: KubernetesGateway
    service: Service
    declared: Mapping[str, Any]  # `conformance.ledger` of the version that is tested
    purpose: str = "ledger"

    @property
    def job(self) -> Ref:
        """Return the reference of its Job."""
        return job_of(self.progress, self.service, self.purpose)

    def start(self, first: int | None, not_on: str = "", entries: Mapping[str, str] | None = None) -> None:
        """Start to write from `first` upward; without one, it only reads, with a copy of the binding as it is now.

        In that copy, `entries` replace the binding's own.
        """

        def started() -> str:
            service, servers = self.service, CommandTarget.of(self.kubernetes, self.service, "")
            components = (one["component"] for one in service.version.definition.get("nodes", ()))
            others = [pod for one in components for pod in CommandTarget.of(self.kubernetes, service, one).all()]
            name = self.declared.get("container", servers.container)
            if (mount := ledger.mount_of([*servers.all(), *others], name)) is None:
                raise errors.ledger_not_started(errors.no_container(name))
            pod = ledger.pod(self.declared, mount, secret_of(service) if first else self.job.name, first, not_on)
            copies = (
                [] if first else [{"apiVersion": "v1", "kind": "Secret", "data": {**self.binding(), **(entries or {})}}]
            )
            mirrored = jobs.mirrored(pod, mount, backups.mirror_of(service))
            start_job(self.progress, self.kubernetes, self.job, mirrored, copies)
            return text_at(cluster_jobs.last_pod(self.kubernetes, self.job), "metadata", "uid")

        self.progress.once(self.purpose, started)

    def binding(self) -> Object:
        """Return the entries of the service's binding."""
        secret = self.kubernetes.get(Ref.named("Secret", secret_of(self.service), self.service.namespace))
        return dict(secret.get("data") or {})

    def pod(self) -> Object:
        """Return its pod; fail the check if that no longer runs."""
        pod = cluster_jobs.last_pod(self.kubernetes, self.job)
        is_same = text_at(pod, "metadata", "uid") == self.progress.get(self.purpose)
        if not is_same or not any("running" in state for state in _states(pod)):
            log = cluster_jobs.log(self.kubernetes, pod, ledger.CONTAINER, 3) if pod else []
            raise errors.ledger_lost(log, self.service.secret_texts)
        return pod

    def require_writes(self, when: str) -> None:
        """Return once further writes were acknowledged; `when` completes the sentence of the failure."""
        mark = self.progress.once(f"{when}:mark", self.count)
        flows = self.progress.until(when, lambda: self.count() >= mark + FLOWING, FLOW_SECONDS, "Waiting for writes")
        if not flows:
            complaints = self._target.run(self.pod(), ledger.command("errors"), ASK_SECONDS).lines
            raise errors.no_writes(when, FLOW_SECONDS, complaints)

    def count(self) -> int:
        """Return how many writes were acknowledged."""
        answer = self._target.run(self.pod(), ledger.command("count"), ASK_SECONDS).answer
        return int(answer) if answer.isdecimal() else 0

    def stop(self) -> ledger.Record:
        """Stop writing, and return the record."""
        return ledger.record_of(self._output("stop", ASK_SECONDS))

    def read(self) -> tuple[set[int], str]:
        """Return the stored numbers, or why the package's read has failed."""
        try:
            return ledger.numbers_of(self._output("read", READ_SECONDS)), ""
        except GatewayError as error:
            self.progress.run.raise_if_cancelled()
            return set(), error.detail or error.title

    def delete(self) -> None:
        """Delete the Job."""
        self.kubernetes.delete(self.job)

    @property
    def _target(self) -> CommandTarget:
        secrets = {*self.progress.run.secrets, *self.service.secret_texts}
        return CommandTarget(self.kubernetes, self.service.namespace, self.job.name, ledger.CONTAINER, secrets)

    def _output(self, verb: str, seconds: float) -> str:
        output = bytearray()
        for part in self._target.stream(self.pod(), ledger.command(verb), seconds):
            output += part
            if len(output) > MAX_BYTES:
                raise errors.ledger_too_long()
        return output.decode(errors="replace")
