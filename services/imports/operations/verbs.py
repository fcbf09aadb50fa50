"""Runs a verb of a package's `import` as a Job, and saves what it prints while it runs."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import PurePosixPath
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import condition, is_condition_true, name_of, text_at
from anywhere.lib import quantities, redact
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from catalog.rules.values import find
from services.backups.rules import hooks, jobs
from services.backups.selectors import mirror_of
from services.core.models import Service
from services.core.operations import cluster_jobs
from services.core.operations.release import live_objects
from services.core.operations.release.opened_release import opened_release
from services.core.selectors.effective_values import merged_values
from services.imports import errors, rules, selectors
from services.imports.models import BEGUN, ImportStage, ServiceImport

LOG_LINES, MOST_FINDINGS, ENDING_SECONDS = 2000, 100, 60
FINISHED = {"stage": ImportStage.FINISHED, "login_blob": None}


def job_of(service: Service, operation: Operation, verb: str) -> Ref:
    """Return the Job of an operation's verb."""
    return Ref.named("Job", f"import-{verb}-{operation.pk.hex[-12:]}", service.namespace)


def load(run: Run) -> ServiceImport:
    """Return the operation's import as it is now."""
    return selectors.rows().get(service__pk=str(run.operation.subject_id))


def save(run: Run, **fields: Any) -> None:
    """Change the operation's import."""
    with run.fenced():
        ServiceImport.objects.filter(service__pk=str(run.operation.subject_id)).update(**fields)


def run_verb(run: Run, verb: str, step: str) -> None:
    """Run a verb to its end, after any other has stopped; raise OperationFailed. Its Job stays for a later attempt."""
    row = load(run)
    run.secrets |= {row.login["password"]} - {""} if row.login else set()
    with opened_release(run) as (service, gateways, manifest):
        kubernetes, ref = gateways.kubernetes, job_of(service, run.operation, verb)
        if kubernetes.find(ref) is None:
            _stop_jobs(run, kubernetes, service)
        if kubernetes.find(ref) is None or not kubernetes.find(Ref.named("Secret", f"{ref.name}-files", ref.namespace)):
            _start(run, kubernetes, manifest, ref, verb)
        output = VerbOutput(run, kubernetes, step)

        def has_ended(job: Object, pod: Object) -> bool:
            output.read(pod)
            if verb == "file" and "running" in cluster_jobs.states(pod).get("service", {}):
                ServiceImport.objects.filter(pk=row.pk, received_bytes=None).update(received_bytes=0)
            return cluster_jobs.has_ended(job)

        if why := cluster_jobs.JobWait(run, kubernetes, ref).until(has_ended, step):
            raise errors.failed(verb, f"Its job did not start: {why}")
        job = kubernetes.get(ref)
    if is_condition_true(job, "Failed"):
        raise errors.failed(verb, rules.cause(output.lines) or text_at(condition(job, "Failed"), "message"))
    if verb in ("finish", "file"):  # its log may be lost
        save(run, **FINISHED)


def delete_jobs(run: Run) -> None:
    """Delete the import's Jobs, and with them the source's password."""
    with opened_release(run) as (service, gateways, _):
        cluster_jobs.delete(gateways.kubernetes, service.namespace, f"{rules.LABEL}={service.pk}")


def _stop_jobs(run: Run, kubernetes: KubernetesGateway, service: Service) -> None:
    selector, end = f"{rules.LABEL}={service.pk}", run.clock.now() + ENDING_SECONDS
    cluster_jobs.delete(kubernetes, service.namespace, selector)
    while run.clock.now() < end:
        pods = kubernetes.list(kinds.collection("Pod"), service.namespace, label_selector=selector)
        if all(text_at(pod, "status", "phase") in ("Succeeded", "Failed") for pod in pods):
            return
        run.sleep(0.5)


def _start(run: Run, kubernetes: KubernetesGateway, manifest: Sequence[Object], ref: Ref, verb: str) -> None:
    row = load(run)
    service, declared = row.service, selectors.declared(row.service)
    pods = live_objects.read_live_objects(kubernetes, manifest, service.namespace, events=False).pods
    if not declared or (client := hooks.client_of(declared, manifest, pods)) is None:
        raise errors.failed(verb, errors.NO_POD if declared else errors.NOT_DECLARED)
    sizes = [find(merged_values(service), one["path"]) for one in service.version.definition.get("volumes", ())]
    variables = {
        **{f"SOURCE_{part.upper()}": text for part, text in (row.login or {}).items()},
        "IMPORT_ID": row.pk.hex[-12:], "FOLLOWS": "yes" if row.follows else "no", "FILE": rules.FILE,
        "FILE_BYTES": str(row.file_bytes), "DISK_BYTES": f"{quantities.number(next(iter(sizes), 0)):.0f}",
        "REPLACE": "yes" if row.stage in BEGUN else "no", "OPERATION_ID": run.operation.pk.hex,
        "EXCLUDED_SCHEMAS": "\n".join(row.excluded_schemas),
    }  # fmt: skip
    meta: Object = {"name": ref.name, "namespace": ref.namespace, "labels": {rules.LABEL: str(service.pk)}}
    files = {PurePosixPath(path).name: text for path, text in declared["texts"].items()}
    pod = jobs.mirrored(rules.pod(ref.name, declared, client, verb), client.mount, mirror_of(service))
    secrets = [jobs.secret(meta, variables), jobs.secret({**meta, "name": f"{ref.name}-files"}, files)]
    cluster_jobs.start(kubernetes, rules.job(meta, pod, verb), secrets)


class VerbOutput:
    """The lines of a Job's latest pod. Each takes effect once, also across attempts of the operation."""

    def __init__(self, run: Run, kubernetes: KubernetesGateway, step: str) -> None:
        self.run, self.kubernetes, self.step, self.lines = run, kubernetes, step, list[str]()

    def read(self, pod: Object) -> None:
        """Take in what the pod has printed since the last call."""
        if not pod:
            return
        printed = cluster_jobs.log(self.kubernetes, pod, "service", LOG_LINES)
        self.lines = [redact.text(line, self.run.secrets) for line in printed]
        known = self.run.checkpoint.get("lines", {}).get(name_of(pod), 0)
        for kind, text in map(rules.read, printed[known:]):
            self._take(kind, text)
        if len(printed) > known:
            self.run.save_checkpoint(lines={name_of(pod): len(printed)})

    def _take(self, kind: str, text: str) -> None:
        run = self.run
        if kind in rules.LEVELS:
            findings, finding = load(run).findings, rules.finding(kind, redact.text(text, run.secrets))
            if finding not in findings and len(findings) < MOST_FINDINGS:
                save(run, findings=[*findings, finding])
                run.log(text, level="warning" if kind == "warning" else "info", step=self.step)
        elif kind == "step":
            run.detail(self.step, text)
        elif kind == "follows":
            save(run, follows=text == "yes")
        elif kind == "pause":
            save(run, pause_seconds=rules.seconds(text))
        elif kind == "cut-over":
            save(run, pause_seconds=rules.seconds(text))
            run.log(
                f"Writes paused for {text} s. Point your apps at this service now.", level="warning", step=self.step
            )
        elif kind == "finished":
            save(run, **FINISHED)
