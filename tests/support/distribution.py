"""Distribution of test files among pytest-xdist workers: use `-p tests.support.distribution` with `-n`."""

from __future__ import annotations

from collections.abc import Generator
from contextlib import nullcontext
from functools import cached_property
from itertools import groupby

import pytest
from xdist.scheduler import LoadFileScheduling
from xdist.workermanage import WorkerController

from tests.support.workers import only_worker

# Each takes minutes: if it started last, all other workers would wait for it.
LONGEST = (
    *(f"tests/cluster/charts/test_{engine}_survives.py" for engine in ("postgresql", "valkey", "object_store")),
    "tests/cluster/charts/test_valkey_cluster.py",
    "tests/cluster/path/test_monitoring.py",
    "tests/browser/test_rollout.py",
    "tests/browser/test_pages.py",
    "tests/faults/",
    "tests/package/",
    "tests/api/test_description.py",
    "tests/anywhere/cli/",
    "tests/charts/test_rendering.py",
    "tests/anywhere/launcher/test_run.py",
    "tests/anywhere/launcher/test_upgrade.py",
    "tests/services/watcher/",  # these mostly wait, so they run well in parallel with others
    "tests/services/logs/",
    "tests/services/pages/",
    "tests/services/consoles/",
    "tests/services/forwarding/",
)


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Generator[None, object, object]:
    """Import a test file in one worker at a time: the first compiles it, and the others find its bytecode."""
    is_file = isinstance(collector, pytest.Module)
    with only_worker(f"import-{collector.path.stem}") if is_file else nullcontext():
        return (yield)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Put the files that take longest first."""

    def place(item: pytest.Item) -> int:
        return next((number for number, start in enumerate(LONGEST) if item.nodeid.startswith(start)), len(LONGEST))

    items.sort(key=place)


class ByFile(LoadFileScheduling):
    """Assigns whole files, but a file of cluster tests in the pieces into which their order has split it."""

    @cached_property
    def _pieces(self) -> dict[str, str]:
        tests = [test for test in self.collection or () if test.startswith("tests/cluster/")]
        pieces = enumerate(groupby(tests, super()._split_scope))
        return {test: f"{file} {number}" for number, (file, piece) in pieces for test in piece}

    def _split_scope(self, nodeid: str) -> str:
        return self._pieces.get(nodeid) or super()._split_scope(nodeid)

    def _reschedule(self, node: WorkerController) -> None:
        """Hand out the next file as late as possible: a worker starts a test once it knows the one after it."""
        if not self.workqueue or self._pending_of(self.assigned_work[node]) <= 1:
            super()._reschedule(node)


def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> LoadFileScheduling:
    """Return a scheduler that assigns whole files to workers, in collection order."""
    config.option.loadscopereorder = False  # it would put the files with the most tests first
    return ByFile(config, log)
