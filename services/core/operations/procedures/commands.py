"""Runs the commands of a package in the containers of its service, step by step; each is idempotent."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import CommandTimedOut, Forbidden, GatewayError, NotFound, Stopped
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import is_condition_true, ordinal_key
from anywhere.lib import redact
from anywhere.operations.errors import OperationFailed
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations import failures
from services.core.rules.commands import CommandContext, Task, choose, tasks, workloads

PROGRESS_SECONDS = 1.5  # how often the last line of a running command is shown
LOGGED_LINES = 10  # of the output, written to the operation's log
FAILED_LINES = 20
READY_SECONDS = 180.0  # how long to wait for a pod's container to run


def check_exec_permission(run: Run, gateways: Gateways, namespace: str) -> None:
    """Raise when the portal may not exec in pods, so that the operation fails before it changes anything."""
    if not gateways.kubernetes.can_i("create", "", "pods/exec", namespace):
        raise failures.exec_forbidden()


def plan_tasks(
    kubernetes: KubernetesGateway, service: Service, prefix: str, entries: Sequence[Mapping[str, Any]]
) -> list[Task]:
    """Return the steps of commands that are unrelated to scaling, for the existing pods."""
    known = workloads(service.version.definition, service.name)
    found: list[Task] = []
    for number, entry in enumerate(entries):
        name = (
            CommandContext(service.name, service.namespace, known).workload_of(str(entry.get("component") or "")).name
        )
        pods = tuple(p["metadata"]["name"] for p in pods_of(kubernetes, service.namespace, name))
        place = CommandContext(service.name, service.namespace, known, pods=pods, sizes={name: len(pods)})
        found += tasks(f"{prefix}{number}", [entry], place)
    return found


def check_not_scaled_to_zero(kubernetes: KubernetesGateway, service: Service, tasks: Sequence[Task]) -> None:
    """Raise when a task's workload is scaled to 0, since no pod will ever start."""
    for name in dict.fromkeys(task.workload for task in tasks):
        found = find_workload(kubernetes, service.namespace, name)
        if found is not None and (found.get("spec") or {}).get("replicas") == 0:
            raise failures.workload_scaled_to_zero(name)


def run_tasks(
    run: Run,
    gateways: Gateways,
    namespace: str,
    tasks: Sequence[Task],
    kept: str,
    actions: Sequence[dict[str, str]],
) -> None:
    """Run each unfinished task; raise OperationFailed with the command's last output, what was kept and what to do."""
    for task in tasks:
        if run.is_done(task.step):
            continue
        with run.step(task.step):
            for pod in _remaining_pods(run, gateways.kubernetes, namespace, task):
                _run_in_pod(run, gateways, namespace, task, pod, kept, actions)


def _remaining_pods(run: Run, kubernetes: KubernetesGateway, namespace: str, task: Task) -> list[str]:
    """Return the remaining pods; they are selected once, and progress is saved per pod."""
    notes = run.checkpoint.get("ran") or {}
    if task.step in notes:
        return list(notes[task.step])
    pods = list(task.pods)
    if not pods:
        pods = _wait_for_pods(run, kubernetes, namespace, task)
    run.save_checkpoint(ran={**notes, task.step: pods})
    return pods


def _wait_for_pods(run: Run, kubernetes: KubernetesGateway, namespace: str, task: Task) -> list[str]:
    end = run.clock.now() + READY_SECONDS
    while True:
        there = [
            (p["metadata"]["name"], is_condition_true(p, "Ready"))
            for p in pods_of(kubernetes, namespace, task.workload)
        ]
        if (chosen := choose(task, there)) or run.clock.now() > end:
            if not chosen and task.on != "joining":
                raise failures.no_pod_ready(task.workload, task.title)
            return chosen
        run.detail(task.step, f"Waiting for a pod of {task.workload} to be ready")
        run.sleep(1)


def find_workload(kubernetes: KubernetesGateway, namespace: str, name: str) -> Object | None:
    """Return the StatefulSet, Deployment or DaemonSet with this name."""
    for kind in kinds.ROLLED_OUT:
        if (found := kubernetes.find(Ref(kinds.named(kind).api_version, kind, name, namespace))) is not None:
            return found
    return None


def pods_of(kubernetes: KubernetesGateway, namespace: str, workload: str) -> list[Object]:
    """Return the pods of a workload that are not terminating, by name."""
    owner = find_workload(kubernetes, namespace, workload)
    if owner is None:
        return []
    owners = {owner["metadata"]["uid"]}
    if owner["kind"] == "Deployment":
        sets = kubernetes.list(kinds.collection("ReplicaSet"), namespace)
        owners |= {s["metadata"]["uid"] for s in sets if _is_owned(s, owners)}
    pods = [p for p in kubernetes.list(kinds.collection("Pod"), namespace) if _is_owned(p, owners)]
    alive = [p for p in pods if "deletionTimestamp" not in p["metadata"]]
    return sorted(alive, key=lambda p: ordinal_key(p["metadata"]["name"]))


def _is_owned(obj: Object, owners: set[str]) -> bool:
    return any(r.get("uid") in owners for r in obj["metadata"].get("ownerReferences") or [])


def container_of(pod: Object, wanted: str) -> str:
    """Return the container a command runs in: the wanted one, else the first."""
    containers = (pod.get("spec") or {}).get("containers") or []
    return wanted or (str(containers[0]["name"]) if containers else "")


def is_running(pod: Object, container: str) -> bool:
    """Return whether a pod's container is running; a pod that is being scaled in runs without being ready."""
    rows = (pod.get("status") or {}).get("containerStatuses") or []
    return any(row.get("name") == container and "running" in (row.get("state") or {}) for row in rows)


def _run_in_pod(
    run: Run,
    gateways: Gateways,
    namespace: str,
    task: Task,
    pod: str,
    kept: str,
    actions: Sequence[dict[str, str]],
) -> None:
    if pod in task.unproven and not _is_pod_running(gateways.kubernetes, namespace, task, pod):
        run.log(f"Skipped {pod}: it has never been ready.", step=task.step)
        return _mark_done(run, task, pod)
    container = _wait_until_running(run, gateways.kubernetes, namespace, task, pod)
    run.left_behind = f"“{task.title}” had started in {pod} and may still run there. {kept}".rstrip()
    run.detail(task.step, f"In {pod}")
    try:
        ran = gateways.kubernetes.run(
            namespace, pod, task.argv_for(pod), container=container or None, seconds=task.seconds,
            on_line=_progress_reporter(run, task.step, pod),
        )  # fmt: skip
    except Stopped:
        run.raise_if_cancelled()
        raise
    except CommandTimedOut as exc:
        raise _failed(run, task, pod, exc.detail, "command.timed_out", exc.output, kept, actions) from exc
    except NotFound as exc:
        raise failures.pod_unavailable(pod, exc.detail) from exc
    except Forbidden as exc:
        raise failures.exec_forbidden() from exc
    except GatewayError as exc:
        if exc.retryable or exc.outcome_unknown:
            raise
        raise _failed(run, task, pod, exc.detail, exc.code, "", kept, actions) from exc
    lines = _redacted_lines(run, ran.output)
    if ran.exit_code:
        message = f"It ended with exit code {ran.exit_code}."
        raise _failed(run, task, pod, message, "command.failed", ran.output, kept, actions, ran.errors)
    for line in lines[-LOGGED_LINES:]:
        run.log(f"{pod}: {line}", step=task.step)
    _mark_done(run, task, pod)
    run.detail(task.step, "")
    run.left_behind = f"“{task.title}” is done in {pod}. {kept}".rstrip()


def _mark_done(run: Run, task: Task, pod: str) -> None:
    """Note that a task is done in a pod."""
    left = [one for one in run.checkpoint["ran"][task.step] if one != pod]
    run.save_checkpoint(ran={**run.checkpoint["ran"], task.step: left})


def _is_pod_running(kubernetes: KubernetesGateway, namespace: str, task: Task, pod: str) -> bool:
    found = kubernetes.find(Ref.named("Pod", pod, namespace)) or {}
    return is_running(found, container_of(found, task.container))


def _wait_until_running(run: Run, kubernetes: KubernetesGateway, namespace: str, task: Task, pod: str) -> str:
    """Return the container's name once it runs; raise OperationFailed after READY_SECONDS."""
    end = run.clock.now() + READY_SECONDS
    while True:
        found = kubernetes.find(Ref.named("Pod", pod, namespace))
        container = container_of(found or {}, task.container)
        if found is not None and is_running(found, container):
            return container
        if run.clock.now() > end:
            raise failures.pod_not_running(pod, task.title)
        run.detail(task.step, f"Waiting for {pod} to run")
        run.sleep(1)


def _progress_reporter(run: Run, step: str, pod: str) -> Callable[[str], None]:
    """Return a throttled callback that shows the last line of output beside the step."""
    shown = [float("-inf")]

    def show(line: str) -> None:
        if run.clock.now() - shown[0] >= PROGRESS_SECONDS:
            shown[0] = run.clock.now()
            run.detail(step, f"{pod}: {redact.text(line, run.secrets, 300)}")

    return show


def _redacted_lines(run: Run, output: str) -> list[str]:
    """Return the lines of the output; redacted as a whole, since a secret may span several."""
    whole = redact.text(output, run.secrets, len(output) + 1000)
    return [line.rstrip()[:400] for line in whole.splitlines() if line.strip()]


def _failed(
    run: Run,
    task: Task,
    pod: str,
    how: str,
    code: str,
    output: str,
    kept: str,
    actions: Sequence[dict[str, str]],
    errors: str = "",
) -> OperationFailed:
    """Return the failure with the end of the command's output: of stderr unless that is empty."""
    lines = _redacted_lines(run, output)
    last = (_redacted_lines(run, errors) or lines or [""])[-1]
    return failures.command_failed(task.title, pod, how, code, last, lines[-FAILED_LINES:], kept, actions)
