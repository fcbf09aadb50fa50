"""A pytest plugin that puts every test into one suite, and selects by `--suite`.

The suites are `quick` for `make test`, `ci` for the continuous run, and the areas of the release test. The closest
marker decides, and a test without one is quick. Without `--suite`, pytest runs whatever it is given.
"""

from __future__ import annotations

import json
import re
from collections.abc import Generator
from pathlib import Path

import pytest

from scripts.areas import ALONE, AREAS, TOGETHER

QUICK, CI = "quick", "ci"
SUITES = (QUICK, CI, *AREAS)
MARKERS = (
    "quick: `make test` runs it; needed only for an exception in a file of another level, or with a whole portal",
    "ci: the continuous run runs it",
    "release(area): `make release-test` runs it in this area of scripts/areas.py",
    "images(*folders): the images that it needs on the cluster, each after the one that it is built on",
    "alone: no other test may run beside it, as when it cuts a node's power; its area runs it after the others",
    "optional: it needs something that no command provides, so it may skip; the release test's report names it",
)
SLOW_FOLDERS = ("tests/cluster/", "tests/browser/", "tests/package/", "tests/faults/")
OTHER_LEVEL = re.compile(r"^pytestmark = (\[[^\]]*)?pytest\.mark\.(ci|release)\b", re.MULTILINE)
SLOW_SECONDS = 1500  # for a test with its fixtures; pyproject.toml has the limit of a quick one


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options that the three test commands use."""
    parser.addoption("--suite", action="append", choices=SUITES, help="run only this level or area")
    parser.addoption("--no-skips", action="store_true", help="fail a skipped test unless it is marked `optional`")
    parser.addoption("--write-needs", type=Path, metavar="FILE", help="write each suite's folders and images as JSON")


def pytest_configure(config: pytest.Config) -> None:
    """Register the markers."""
    for marker in MARKERS:
        config.addinivalue_line("markers", marker)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Spare the quick suite the import of a file whose `pytestmark` names another level, and that has no exception."""
    if config.getoption("--suite") != [QUICK] or not collection_path.match("test_*.py"):
        return None
    source = collection_path.read_text(encoding="utf-8")
    return True if OTHER_LEVEL.search(source) and "mark.quick" not in source else None


def suite_of(item: pytest.Item) -> str:
    """Return a test's suite; raise UsageError for an unknown area, and for a slow test without a level."""
    parameter_marks = item.callspec.marks if hasattr(item, "callspec") else []
    for mark in (*parameter_marks, *item.iter_markers()):
        if mark.name == CI or (mark.name == QUICK and not item.nodeid.startswith(SLOW_FOLDERS)):
            return mark.name
        if mark.name == "release":
            if len(mark.args) != 1 or mark.args[0] not in AREAS:
                raise pytest.UsageError(f"{item.nodeid}: `release` takes one of the areas {', '.join(AREAS)}.")
            return mark.args[0]
    if item.nodeid.startswith(SLOW_FOLDERS) or "portal" in getattr(item, "fixturenames", ()):
        raise pytest.UsageError(f'{item.nodeid} is slow: mark it `ci` or `release("AREA")`.')
    return QUICK


def needs_of(items: list[pytest.Item]) -> dict[str, dict[str, list[str]]]:
    """Return the folders of tests/, the images and the parts of each suite, in the order of their first use."""
    needs: dict[str, dict[str, list[str]]] = {}
    for item in items:
        suite = needs.setdefault(suite_of(item), {"folders": [], "images": [], "parts": []})
        images = [image for mark in reversed(list(item.iter_markers("images"))) for image in mark.args]
        folder = "/".join(item.nodeid.partition("::")[0].split("/")[:2])
        suite["folders"] = list(dict.fromkeys([*suite["folders"], folder]))
        suite["images"] = list(dict.fromkeys([*suite["images"], *images]))
        part = ALONE if item.get_closest_marker(ALONE) else TOGETHER
        suite["parts"] = list(dict.fromkeys([*suite["parts"], part]))
    return needs


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Keep the tests of the chosen suites, and give slow ones more time."""
    chosen = config.getoption("--suite") or SUITES
    suites = {item: suite_of(item) for item in items}
    config.hook.pytest_deselected(items=[item for item in items if suites[item] not in chosen])
    items[:] = [item for item in items if suites[item] in chosen]
    for item in items:
        if suites[item] != QUICK and not item.get_closest_marker("timeout"):
            item.add_marker(pytest.mark.timeout(SLOW_SECONDS))
    if file := config.getoption("--write-needs"):
        file.write_text(json.dumps(needs_of(items)))


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Fail an unexpected skip of a test."""
    report = yield
    if not item.get_closest_marker("optional"):
        _fail_skip(item.config, report)
    return report


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    """Fail the skip of a whole file, whose tests would be in no suite."""
    report = yield
    _fail_skip(collector.config, report)
    return report


def _fail_skip(config: pytest.Config, report: pytest.TestReport | pytest.CollectReport) -> None:
    if report.skipped and config.getoption("--no-skips") and isinstance(report.longrepr, tuple):
        report.outcome = "failed"
        reason = report.longrepr[2].removeprefix("Skipped: ")
        report.longrepr = f"Unexpected skip: {reason}\nProvide what it needs, or mark it `pytest.mark.optional`."
