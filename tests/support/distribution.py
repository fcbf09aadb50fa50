"""How the workers of pytest-xdist share the files: `-p tests.support.distribution`, beside `-n`."""

from __future__ import annotations

import pytest
from xdist.scheduler import LoadFileScheduling

# Each takes a minute or two: begun last, it would be waited for by all other workers.
LONGEST = (
    "tests/api/test_description.py",
    "tests/anywhere/cli/",
    "tests/charts/test_rendering.py",
    "tests/anywhere/launcher/test_run.py",
    "tests/anywhere/launcher/test_upgrade.py",
    "tests/services/watcher/",  # these mostly wait, so they go well beside others
    "tests/services/live/",
)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Put the files that take longest first."""

    def place(item: pytest.Item) -> int:
        return next((number for number, start in enumerate(LONGEST) if item.nodeid.startswith(start)), len(LONGEST))

    items.sort(key=place)


def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> LoadFileScheduling:
    """Return what gives a whole file to a worker, in the order of the collection."""
    config.option.loadscopereorder = False  # it would put the files with the most tests first
    return LoadFileScheduling(config, log)
