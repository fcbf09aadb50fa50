"""Finds out what each suite of tests needs, and provides its images and its cluster through $ANYWHERE_CLUSTER_TOOL.

`python -m scripts.suite_setup` builds the images of the continuous run.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from scripts import runner
from scripts.runner import PYTEST, RESULTS, ROOT, Check

CLUSTER_TESTS = "tests/cluster"


class SetupFailed(Exception):
    """A step before the tests has failed or was interrupted; the text names it."""


@dataclass(frozen=True)
class Needs:
    """The folders in which a suite has tests, and the images and the parts that their markers name."""

    folders: Sequence[str]
    images: Sequence[str]
    parts: Sequence[str]

    @property
    def has_cluster_tests(self) -> bool:
        """Return whether the suite needs a cluster."""
        return CLUSTER_TESTS in self.folders


def collect(root: Path, folder: str, logs: Path) -> dict[str, Needs]:
    """Return the needs of each suite that has tests in a folder of a checkout."""
    file = logs / "needs.json"
    command = [*PYTEST, "-q", "--collect-only", "--no-skips", f"--write-needs={file}", folder]
    _require(Check("Collecting the tests", command, logs / "collect.log", 15, root))
    return {suite: Needs(**needs) for suite, needs in json.loads(file.read_text()).items()}


def build_images(images: Sequence[str], logs: Path) -> None:
    """Build those of the images that are missing or out of date."""
    for image in dict.fromkeys(images):
        _require(Check(f"Building the image {image}", [*_tool(), "images", image], logs / f"image-{image}.log", 45))


def create_cluster(logs: Path) -> dict[str, str]:
    """Create the test cluster with three nodes; return the variables by which tests find it."""
    check = Check("Creating the cluster", [*_tool(), "up", "--nodes", "3"], logs / "cluster-up.log", 20)
    _require(check)
    kubeconfigs = re.findall(r"KUBECONFIG=(\S+)", check.log.read_text())
    if not kubeconfigs:
        raise SetupFailed("The cluster tool's `up` has not printed KUBECONFIG=PATH.")
    return {"KUBECONFIG": kubeconfigs[-1], "ANYWHERE_CLUSTER_TOOL": shlex.join(_tool())}


def delete_clusters(logs: Path) -> None:
    """Delete the test cluster, and the second one that some tests start."""
    for name in ((), ("--name", "second")):
        _require(Check("Deleting the cluster", [*_tool(), *name, "down", "--wipe"], logs / "cluster-down.log", 10))


def _tool() -> list[str]:
    return shlex.split(os.environ.get("ANYWHERE_CLUSTER_TOOL", "")) or [str(ROOT / "scripts" / "kind-cluster")]


def _require(check: Check) -> None:
    outcome = runner.run(check)
    if outcome.code == 0:
        return
    if runner.interrupted.is_set():
        raise SetupFailed(f"{check.title} was interrupted.")
    runner.print_output(check)
    print(outcome, flush=True)
    raise SetupFailed(f"{check.title} has failed.")


if __name__ == "__main__":
    runner.handle_signals()
    try:
        build_images(collect(ROOT, CLUSTER_TESTS, RESULTS)["ci"].images, RESULTS)
    except SetupFailed as error:
        sys.exit(str(error))
