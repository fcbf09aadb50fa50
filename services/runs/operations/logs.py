"""Saves the logs of runs, also while they run: a time limit or an eviction deletes pods with their logs."""

from __future__ import annotations

import asyncio
from contextlib import aclosing
from datetime import timedelta

from django.utils import timezone

from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.kubernetes.objects import name_of
from anywhere.kubernetes.watch import ClusterStream
from services.core.live.pods import LogTarget
from services.core.models import Service
from services.logs.live.reader import MOST, LogReader, LogRequest
from services.runs import rules, selectors
from services.runs.models import JobRun
from services.runs.operations import history

READ_SECONDS = 10.0
GIVE_UP_AFTER = timedelta(minutes=10)  # from the end of a run, for a node that does not answer


def save_all(kubernetes: KubernetesGateway, service: Service) -> None:
    """Save the logs that may still grow."""
    for job_run in selectors.runs_of(service).filter(is_log_final=False):
        save(kubernetes, service, job_run)


def save(kubernetes: KubernetesGateway, service: Service, job_run: JobRun) -> None:
    """Save what the pods of a run have logged so far."""
    pods = sorted(history.pods_of(kubernetes, service, job_run.uid), key=rules.created_at) if job_run.uid else []
    names = frozenset(name_of(pod) for pod in pods[-MOST:])
    read, is_whole = asyncio.run(_read(LogTarget.of(service), names)) if names else ([], True)
    log, is_cut = rules.merged_log(job_run.log, read)
    ended = job_run.finished_at
    is_final = ended is not None and (is_whole or timezone.now() - ended > GIVE_UP_AFTER)
    if is_final or log != job_run.log:
        growing = JobRun.objects.filter(pk=job_run.pk, is_log_final=False)
        growing.update(log=log, is_log_cut=is_cut or job_run.is_log_cut, is_log_final=is_final)


async def _read(target: LogTarget, pods: frozenset[str]) -> tuple[list[rules.RunLine], bool]:
    """Return the last lines of the pods, and whether every container that started has ended and was read."""
    request = LogRequest(pods=pods, limit=rules.KEPT_LINES + 1, follow=False)
    lines: list[rules.RunLine] = []
    is_whole = True
    try:
        async with asyncio.timeout(READ_SECONDS), ClusterStream(target.access) as cluster:
            async with aclosing(LogReader(cluster, target, request).read()) as batches:
                async for batch in batches:
                    lines += [
                        rules.RunLine(time=time, pod=source.pod, container=source.container, text=text)
                        for _, time, source, text, _ in batch.lines
                    ]
                    begun = [one for one in batch.containers or () if one["pod"] in pods and one["state"] != "waiting"]
                    is_whole &= all(one["state"] == "ended" and not one["message"] for one in begun)
    except TimeoutError:
        return [], False
    return lines, is_whole
