"""Lists and runs the slices that are owed: those that have not passed since the last change to a path they cover.

The record has a line for each slice that has run: its name, and the commit at which it last passed. The first failure
ends the run, since it may leave a node switched off.
"""

from __future__ import annotations

import argparse
import math
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from scripts import checks
from scripts.slices import COMMON_IMAGES, DATA_SAFETY, MINUTES, SLICES, Slice

RECORD = "scripts/passed.txt"
FAILED = "failed"  # in the place of a commit


@dataclass(frozen=True)
class OwedSlice:
    """A slice with the reason why it is owed, and its place in the order."""

    slice: Slice
    reason: str
    rank: tuple[float, ...]

    def __str__(self) -> str:
        return f"  {self.slice.name:26}{'data safety' if self.slice in DATA_SAFETY else '':13}{self.reason}"


def git(root: Path, *arguments: str) -> list[str]:
    """Return the lines that git prints; raise CalledProcessError when it fails."""
    command = ["git", "-C", str(root), "-c", "core.quotePath=false", *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()


def changes_since(root: Path, commit: str) -> dict[str, float] | None:
    """Return the files that differ from a commit, each with the time of its last change; None for an unknown commit."""
    try:
        files = git(root, "diff", "--name-only", "--no-renames", commit, "--")
    except subprocess.CalledProcessError:
        return None
    times: dict[str, float] = {}
    for line in git(root, "log", "--reverse", "--name-only", "--no-renames", "--format=/%ct", f"{commit}..HEAD"):
        if line.startswith("/"):
            at = float(line[1:])
        elif line:
            times[line] = at
    new = git(root, "ls-files", "--others", "--exclude-standard")
    times |= dict.fromkeys([*git(root, "diff", "--name-only", "--no-renames", "HEAD", "--"), *new], math.inf)
    return {file: times.get(file, 0) for file in (*files, *new)}


def read_record(root: Path) -> dict[str, str]:
    """Return the commit of each slice in the record, the one that ran longest ago first.

    Other lines are ignored. Of several lines for one slice, as a merge leaves them, a failure counts.
    """
    text = (root / RECORD).read_text() if (root / RECORD).exists() else ""
    lines = re.findall(rf"^([\w-]+) +([0-9a-f]{{7,}}|{FAILED}) *$", text, re.MULTILINE)
    return dict(lines) | {name: FAILED for name, commit in lines if commit == FAILED}


def owed(root: Path) -> list[OwedSlice]:
    """Return the owed slices: those that failed, those with a change, then those without a pass to compare with.

    In each group data safety comes first, then the latest change, then the slice that ran longest ago.
    """
    record, since = read_record(root), cache(lambda commit: changes_since(root, commit))
    beginning = (git(root, "log", "--format=%H", "--", RECORD) or ["HEAD"])[-1]
    found = []
    for name, one in SLICES.items():
        commit = record.get(name, "")
        has_passed = commit not in ("", FAILED) and since(commit) is not None
        changes = since(commit if has_passed else beginning) or {}
        changed = {file: at for file, at in changes.items() if one.covers(file)}
        if commit == FAILED:
            group, reason = 0, "failed in its last run"
        elif changed:
            more = f" and {len(changed) - 1} more" if len(changed) > 1 else ""
            group, reason = 1, f"changed: {max(changed, key=changed.__getitem__)}{more}"
        elif not has_passed:
            group, reason = 2, "passed at a commit that this clone lacks" if commit else "no pass is recorded"
        else:
            continue
        last_run = list(record).index(name) if name in record else -1
        rank = (group, one not in DATA_SAFETY, -max(changed.values(), default=0), last_run)
        found.append(OwedSlice(one, reason, rank))
    return sorted(found, key=lambda entry: entry.rank)


def lacks(one: Slice) -> str:
    """Return what this shell lacks to run a slice; without the cluster tool, some tests would be left out silently."""
    variables = ("KUBECONFIG", "ANYWHERE_CLUSTER_TOOL") if one.needs_cluster else ()
    unset = [f"${name}" for name in variables if not os.environ.get(name)]
    return ", ".join(unset + [program for program in one.programs.split() if not shutil.which(program)])


def run_tests(one: Slice, ends: float) -> checks.Outcome | None:
    """Provide a slice's images and run its tests; None when the run's time ends first and no test has failed."""

    def minutes(limit: float) -> float:
        return min(limit, (ends - time.monotonic()) / 60)

    outcome = None
    if one.needs_cluster:
        command = [*shlex.split(os.environ["ANYWHERE_CLUSTER_TOOL"]), "images", COMMON_IMAGES, *one.images.split()]
        outcome = checks.run(checks.Check(f"Images of {one.name}", command, "tests", minutes=minutes(60)))
    if not (outcome and outcome.code):
        outcome = checks.run(checks.slice_tests(one, minutes(MINUTES)))
    has_failure = any(line.startswith(("FAILED ", "ERROR ")) for line in outcome.output)
    return None if outcome.code == checks.TIMED_OUT and time.monotonic() >= ends and not has_failure else outcome


def take(
    root: Path,
    wanted: Sequence[Slice],
    minutes: float,
    run: Callable[[Slice, float], checks.Outcome | None] = run_tests,
) -> list[checks.Outcome]:
    """Run slices until one fails or the minutes are over, and record each result."""
    ends, outcomes = time.monotonic() + 60 * minutes, []
    for one in (one for one in wanted if not lacks(one) and time.monotonic() + 60 < ends):
        (commit,) = git(root, "rev-parse", "HEAD")
        if (outcome := run(one, ends)) is None or checks.interrupted.is_set():
            print(f"Stopped: {one.name} has not finished, and stays owed.")
            break
        outcomes.append(outcome)
        if not outcome.code and any(map(one.covers, changes_since(root, commit) or ())):
            print(f"The pass of {one.name} is not recorded, because files that it covers are not committed.")
            continue
        record = {name: at for name, at in read_record(root).items() if name != one.name}
        record[one.name] = FAILED if outcome.code else commit
        (root / RECORD).write_text("".join(f"{name} {at}\n" for name, at in record.items()))
        if outcome.code:
            break
    return outcomes


def report(entries: Sequence[OwedSlice], title: str) -> None:
    """Print owed slices in their order."""
    print(f"\n{title}: {len(entries)} of {len(SLICES)} slices.")
    for entry in entries:
        print(f"{entry}; needs {lacks(entry.slice)}" if lacks(entry.slice) else entry)


def main(arguments: Sequence[str]) -> int:
    """List the owed slices, run them or the named ones, and list what is still owed; 0 unless one has failed."""
    parser = argparse.ArgumentParser(prog="python -m scripts.owed", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SLICE", help="run these, owed or not")
    parser.add_argument("--minutes", type=float, default=math.inf, help="stop after these; 0 only lists")
    options = parser.parse_args(arguments)
    if not (checks.ROOT / ".git").exists():
        parser.error("This needs a clone of the repository, since git tells what has changed.")
    for name in options.names:
        if name not in SLICES:
            parser.error(f"There is no slice {name}. There are: {', '.join(sorted(SLICES))}.")
        if missing := lacks(SLICES[name]):
            parser.error(f"The slice {name} needs {missing}; see docs/how-to/develop.md.")
    checks.handle_signals()
    if options.names:
        return checks.summarize(take(checks.ROOT, [SLICES[name] for name in options.names], options.minutes))
    report(entries := owed(checks.ROOT), "Owed")
    outcomes = take(checks.ROOT, [entry.slice for entry in entries], options.minutes)
    if outcomes:
        report(owed(checks.ROOT), "Still owed")
    return checks.summarize(outcomes) or int(FAILED in read_record(checks.ROOT).values())


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
