"""Lists and runs the slices that are owed: those that have not passed since the last change to a path they cover.

The record has a line for each slice that has run: its name, the commit at which it last passed, and the seconds that
it took. The first slice that fails ends the run, since it may leave a node switched off.
"""

from __future__ import annotations

import argparse
import math
import os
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
from scripts.slices import DATA_SAFETY, MINUTES, SLICES, Slice

RECORD = "scripts/passed.txt"
FAILED = "failed"  # in the place of a commit
MARGIN = 1.5  # a slice starts only if this multiple of its recorded time is left


@dataclass(frozen=True)
class OwedSlice:
    """A slice with the reason why it is owed, its place in the order, and the seconds to allow for it."""

    slice: Slice
    reason: str
    rank: tuple[float, ...]
    seconds: float

    def __str__(self) -> str:
        return f"  {self.slice.name:24}{'data safety' if self.slice in DATA_SAFETY else '':13}{self.reason}"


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


def read_record(root: Path) -> dict[str, list[str]]:
    """Return the commit and the seconds of each slice in the record, the one that ran longest ago first."""
    return {name: rest for name, *rest in map(str.split, filter(str.strip, (root / RECORD).read_text().splitlines()))}


def owed(root: Path) -> list[OwedSlice]:
    """Return the owed slices: those that failed, those with a change, then those without a pass to compare with.

    In each group data safety comes first, then the latest change, then the slice that ran longest ago.
    """
    record, since = read_record(root), cache(lambda commit: changes_since(root, commit))
    beginning = (git(root, "log", "--format=%H", "--", RECORD) or ["HEAD"])[-1]
    found = []
    for name, one in SLICES.items():
        commit, seconds = record.get(name, ("", "inf"))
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
        found.append(OwedSlice(one, reason, rank, min(60 * MINUTES, MARGIN * float(seconds))))
    return sorted(found, key=lambda entry: entry.rank)


def lacks(one: Slice) -> str:
    """Return what this shell lacks to run a slice; without the cluster tool, some tests would be left out silently."""
    variables = ("KUBECONFIG", "ANYWHERE_CLUSTER_TOOL") if one.needs_cluster else ()
    unset = [f"${name}" for name in variables if not os.environ.get(name)]
    return ", ".join(unset + [program for program in one.programs.split() if not shutil.which(program)])


def run_tests(one: Slice, needed: float, ends: float) -> checks.Outcome | None:
    """Provide a slice's images and run its tests; None when the images leave less than the seconds `needed`."""
    if one.images:
        command = [*shlex.split(os.environ["ANYWHERE_CLUSTER_TOOL"]), "images", *one.images.split()]
        spare = min(ends - time.monotonic() - needed, 3600)
        built = checks.run(checks.Check(f"Images of {one.name}", command, "tests", minutes=spare / 60))
        if time.monotonic() + needed > ends:
            return None
        if built.code:
            return built
    return checks.run(checks.slice_tests(one, min(MINUTES, (ends - time.monotonic()) / 60)))


def take(
    root: Path,
    wanted: Sequence[OwedSlice],
    minutes: float,
    run: Callable[[Slice, float, float], checks.Outcome | None] = run_tests,
) -> list[checks.Outcome]:
    """Run the slices that fit into the minutes, until one fails, and record each result."""
    ends, outcomes = time.monotonic() + 60 * minutes, []
    for entry in wanted:
        one, (commit,) = entry.slice, git(root, "rev-parse", "HEAD")
        if lacks(one) or time.monotonic() + entry.seconds > ends or not (outcome := run(one, entry.seconds, ends)):
            continue
        outcomes.append(outcome)
        if checks.interrupted.is_set():
            break
        record = read_record(root)
        seconds = record.pop(one.name, ("", "inf"))[1]
        if not outcome.code and any(map(one.covers, changes_since(root, commit) or ())):
            print(f"The pass of {one.name} is not recorded, because files that it covers are not committed.")
            continue
        record[one.name] = [FAILED, seconds] if outcome.code else [commit, f"{outcome.seconds:.0f}"]
        (root / RECORD).write_text("".join(f"{name} {' '.join(rest)}\n" for name, rest in record.items()))
        if outcome.code:
            break
    return outcomes


def report(entries: Sequence[OwedSlice], title: str) -> None:
    """Print owed slices in their order."""
    print(f"\n{title}: {len(entries)} of {len(SLICES)} slices.")
    for entry in entries:
        print(f"{entry}; needs {lacks(entry.slice)}" if lacks(entry.slice) else entry)


def main(arguments: Sequence[str]) -> int:
    """List the owed slices, run them or the named ones, and list what is still owed; 0 when none failed."""
    parser = argparse.ArgumentParser(prog="python -m scripts.owed", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SLICE", help="run these, owed or not")
    parser.add_argument("--minutes", type=float, default=math.inf, help="start only what fits; 0 only lists")
    options = parser.parse_args(arguments)
    for name in options.names:
        if name not in SLICES:
            parser.error(f"There is no slice {name}. There are: {', '.join(sorted(SLICES))}.")
        if missing := lacks(SLICES[name]):
            parser.error(f"The slice {name} needs {missing}; see docs/how-to/develop.md.")
    wanted = [OwedSlice(SLICES[name], "", (), 0) for name in options.names]
    if not wanted:
        report(wanted := owed(checks.ROOT), "Owed")
    checks.handle_signals()
    outcomes = take(checks.ROOT, wanted, options.minutes)
    if outcomes and not options.names:
        report(owed(checks.ROOT), "Still owed")
    return checks.summarize(outcomes)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
