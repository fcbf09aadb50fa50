"""A worker that runs each operation in a process of its own, which gets `kill -9` at a random moment.

Arguments: the file to record kills in, how often each operation is killed, and a seed. Forking spares the seconds that
a worker takes to start. A moment lies before a write to the database, after a write to the cluster, or within a run of
Helm; the last one is before the operation's end is written, so every kill hits an operation that is running.
"""

from __future__ import annotations

import gc
import json
import os
import random
import secrets
import signal
import sys
import threading
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from multiprocessing import get_context
from pathlib import Path
from queue import Empty
from typing import Any

import django

django.setup()

from django.db import connection  # noqa: E402

import anywhere.helm.client  # noqa: E402, F401 (imported once, not by each process)
from anywhere.kubernetes.client import KubernetesClient  # noqa: E402
from anywhere.operations import lease, runner, tasks  # noqa: E402
from anywhere.operations.run import Run  # noqa: E402
from anywhere.operations.task_queues import OPERATIONS  # noqa: E402
from anywhere.web import worker_start  # noqa: E402
from anywhere.web.celery import app  # noqa: E402

WRITES = 16  # the mean number before an operation's last kill; the kills before it come sooner
IN_HELM, HELM_SECONDS = 0.3, 0.5  # the probability of a kill in a run of Helm, and how far into it


def doom(run: Run, record: Path, chance: random.Random, writes: float) -> None:
    """Have this process killed at a random moment of the run, on average after this many writes."""
    once, request = threading.Lock(), KubernetesClient.request

    def die(moment: str) -> None:
        step = next((step["name"] for step in run.steps if step["state"] == "running"), "")
        kill = {"operation": str(run.operation.pk), "kind": run.operation.kind, "step": step, "moment": moment}
        with once, record.open("a") as file:
            print(json.dumps(kill), file=file, flush=True)
            os.kill(os.getpid(), signal.SIGKILL)

    def query(execute: Callable[..., Any], sql: str, *more: Any) -> Any:
        if not sql.startswith("SELECT") and chance.random() < 1 / writes:
            die("database")
        return execute(sql, *more)

    def call(client: KubernetesClient, method: str, path: str, **options: Any) -> Any:
        response = request(client, method, path, **options)
        is_write = method != "GET" and "reviews" not in path and "dryRun" not in (options.get("query") or {})
        if is_write and chance.random() < 1 / writes:
            die(f"{method} {path}")
        return response

    def start(event: str, arguments: tuple[Any, ...]) -> None:
        if event == "subprocess.Popen" and {"upgrade", "uninstall"} & {*arguments[1]} and chance.random() < IN_HELM:
            timer = threading.Timer(chance.uniform(0, HELM_SECONDS), die, ["helm"])
            timer.daemon = True
            timer.start()

    def finish(state: str, error: Any = None) -> None:
        if error is None:  # a second attempt must not hide a failure
            die("end")
        Run.finish(run, state, error)

    connection.execute_wrappers.append(query)
    sys.addaudithook(start)
    KubernetesClient.request, run.finish = call, finish


def attempt(operation: str, record: Path, seed: float, writes: float) -> None:
    """Run an operation in this process; undisturbed once `writes` is beyond WRITES."""
    execute = runner._execute

    def doomed(run: Run) -> str:
        if writes <= WRITES and run.operation.subject_type not in ("cluster", "none"):
            doom(run, record, random.Random(seed), writes)
        return execute(run)

    runner._execute, lease._PROCESS_TOKEN = doomed, secrets.token_hex(4)
    runner.run(operation)


def main(record: Path, kills_each: int, seed: str) -> None:
    """Serve the queue of operations; after each kill, do what a worker does when it starts."""
    kills: Counter[str] = Counter()
    running, chance = {}, random.Random(seed)
    with (
        app.connection_for_read() as broker,
        broker.SimpleQueue(app.amqp.queues[OPERATIONS.name], no_ack=True) as queue,
    ):
        gc.freeze()
        while True:
            with suppress(Empty):
                (operation,), *_ = queue.get(timeout=0.1).payload
                fate = chance.random(), WRITES * (kills[operation] + 1) / kills_each
                process = get_context("fork").Process(target=attempt, args=(operation, record, *fate))
                process.start()
                running[process] = operation
            for process in [one for one in running if not one.is_alive()]:
                operation = running.pop(process)
                if process.exitcode == -signal.SIGKILL:
                    kills[operation] += 1
                    worker_start.remove_abandoned_files()
                    tasks.release_leases_of_killed_workers()


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]), sys.argv[3])
