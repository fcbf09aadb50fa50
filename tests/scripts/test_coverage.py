"""Every test is taken by each continuous run or by one slice, as pytest collects them for the checks' commands."""

import os
import subprocess
import sys

import pytest

from scripts.checks import CHECKS, PYTEST, ROOT
from scripts.slices import SLICES, TOO_LONG, matches, slice_of

pytestmark = pytest.mark.long
EVERY_RUN = ("test", "contracts", "cluster")


def collect(*arguments: str) -> set[str]:
    """Return the IDs of the tests that pytest would run with these arguments."""
    environment = {**os.environ, "ANYWHERE_CLUSTER_TOOL": "true"}  # without one, the tests of power cuts are ignored
    environment.pop("PYTEST_XDIST_WORKER", None)
    command = [*PYTEST, *arguments, "--collect-only", "-n0"]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return {line for line in done.stdout.splitlines() if line.startswith("tests/") and "::" in line}


def test_what_no_slice_takes_is_taken_by_every_run() -> None:
    commands = [check.command for group in EVERY_RUN for check in CHECKS[group] if check.command[0] == sys.executable]
    taken = {test for command in commands for test in collect(*command[len(PYTEST) :])}
    assert collect("tests", "-m", "not slice") - taken == set(TOO_LONG)


def test_every_slice_and_every_pattern_has_tests() -> None:
    owners = {test: slice_of(test, {"long", "slow"}) for test in collect("tests", "-m", "slice")}
    unused = [
        pattern
        for one in SLICES.values()
        for pattern in one.patterns
        if not any(owner is one and matches(pattern, test) for test, owner in owners.items())
    ]
    assert unused == []
    assert [test for test, one in owners.items() if one.needs_cluster != test.startswith("tests/cluster/")] == []
