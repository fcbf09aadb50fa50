"""A portal whose operations are killed, and what must hold afterwards: nothing is lost, doubled or stuck."""

from __future__ import annotations

import json
import os
import random
import secrets
import signal
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager
from typing import Any

from anywhere.operations.task_queues import OPERATIONS
from tests.cluster.path.chaos import PROCESSES, Api, assert_recovered, kill
from tests.support.portal import OF_THE_TEST_RUN, Portal, running_portal

AT_ONCE = 5
BETWEEN_PROCESSES = 30  # seconds between kills of the portal's other processes


def inside(portal: Portal, *arguments: str, **options: Any) -> subprocess.Popen[str]:
    """Start Python with the settings of the portal."""
    environment = {name: value for name, value in os.environ.items() if name not in OF_THE_TEST_RUN}
    environment |= {"ANYWHERE_HOME": str(portal.home), "ANYWHERE_PORT": str(portal.port)}
    environment["PYTHONPATH"] = f"{portal.root / 'platform'}{os.pathsep}{portal.root}"
    command = [sys.executable, "-m", "anywhere.launcher.inside", *arguments]
    return subprocess.Popen(command, env=environment, text=True, **options)


@contextmanager
def portal_with_kills(kills_each: int) -> Iterator[Portal]:
    """Yield a portal in which every operation on a service is killed this often."""
    seed = os.environ.get("ANYWHERE_FAULTS_SEED") or str(secrets.randbelow(10**6))
    print(f"ANYWHERE_FAULTS_SEED={seed}")
    random.seed(seed)
    settings = {"CELERY_WORKER_EXCLUDE_QUEUES": OPERATIONS.name, "ANYWHERE_SWEEP_SECONDS": "1"}
    with running_portal(is_first_start=True, **settings) as portal:
        arguments = "-m", "tests.faults.mortal_worker", str(portal.home / "kills"), str(kills_each), seed
        with inside(portal, *arguments, start_new_session=True) as worker:
            try:
                yield portal
            finally:
                os.killpg(worker.pid, signal.SIGKILL)


def survive(portal: Portal, scenarios: Sequence[Callable[[], None]], *, kills: int) -> None:
    """Run scenarios side by side while the other processes are killed too; assert the kills and a full recovery."""
    others, pool = [], ThreadPoolExecutor(AT_ONCE)
    try:
        futures = [pool.submit(scenario) for scenario in scenarios]
        for future in futures:
            future.add_done_callback(lambda ended: ended.result())  # logs a failure at once
        while wait(futures, BETWEEN_PROCESSES).not_done:
            others.append(kill(portal, random.choice(list(PROCESSES))))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)
    record = [json.loads(line) for line in (portal.home / "kills").read_text().splitlines()]
    print(*(" ".join(one.values()) for one in record), sep="\n")
    print(f"{len(record)} kills in {len({one['operation'] for one in record})} operations; also {', '.join(others)}")
    print(dict(Counter(one["kind"] for one in record)))
    if failures := [failure for future in futures if (failure := future.exception())]:
        raise BaseExceptionGroup("scenarios failed", failures)
    assert len(record) >= kills
    assert_recovered(portal, Api(portal))
