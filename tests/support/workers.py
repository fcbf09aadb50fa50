"""A lock between the processes of one test run, for work that one of them does for all."""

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
