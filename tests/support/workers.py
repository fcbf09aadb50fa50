"""How the processes of one test run keep out of each other's way."""

from __future__ import annotations

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path


@contextmanager
def only_worker(purpose: str) -> Iterator[None]:
    """Let one process of this test run at a time into the block."""
    with (Path(os.environ["ANYWHERE_TEST_HOME"]) / f"{purpose}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def own_share(numbers: range) -> range:
    """Return those of the numbers that no other process of this test run gets."""
    worker = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
    return numbers[worker :: int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1"))]
