"""Runs areas of the release test, and writes each result into the report.

Without names, it runs the areas that have no result for the code of this checkout, and so resumes an interrupted run.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from xml.etree import ElementTree

from scripts import release_report, runner, suite_setup
from scripts.areas import ALONE, AREAS, MINUTES, TOGETHER
from scripts.release_report import FAILED, NOT_RUN, PASSED, AreaResult
from scripts.runner import PYTEST, RESULTS, ROOT, Check, Outcome
from scripts.suite_setup import Needs, SetupFailed

RECORDS = (  # what a run writes, and the pages that state its results
    release_report.FILE,
    "helm-charts/*/conformance.json",
    "tests/bench/recorded.yaml",
    "docs/reference/measurements.md",
    "docs/reference/limits.md",
    "CHANGELOG.md",
    "README.md",
)
SOURCES = (".", *(f":!{path}" for path in RECORDS))
SKIPPED = "skipped"
SHORTENING = ("SHORT", "STEPS")  # variables with which conformance and soak tests can check less
OPTIONS = ("-vv", "--instafail", "--no-skips", "--durations=20", "-o", "junit_logging=system-out")
PARTS = {TOGETHER: ("-m", f"not {ALONE}", "-n", "2", "-p", "tests.support.distribution"), ALONE: ("-m", ALONE)}


def git(root: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run git in a checkout."""
    return subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True, check=False)


def has_code_of(root: Path, commit: str) -> bool:
    """Return whether the checkout equals a commit, apart from the results of runs."""
    has_new_files = git(root, "ls-files", "--others", "--exclude-standard", "--", *SOURCES).stdout
    return not has_new_files and git(root, "diff", "--quiet", commit, "--", *SOURCES).returncode == 0


def remaining(root: Path) -> list[str]:
    """Return the areas that have not run on this code. One that has failed is not tried again unless it is named."""
    results = release_report.read(root)
    done = {area for area, run in results.items() if run.result != NOT_RUN and has_code_of(root, run.commit)}
    return [area for area in AREAS if area not in done]


def result_of(commit: str, outcomes: Sequence[Outcome]) -> AreaResult:
    """Return an area's result from pytest's exit codes and its JUnit files, which a killed pytest does not write."""
    files = [file for outcome in outcomes if (file := outcome.check.log.with_suffix(".xml")).exists()]
    codes = [outcome.code for outcome in outcomes if outcome.code]
    verdicts: dict[str, str] = {}
    skips: dict[str, str] = {}
    for case in (case for file in files for case in ElementTree.parse(file).findall(".//testcase[@name]")):
        test = f"{case.get('classname')}.{case.get('name')}"
        if case.find("failure") is not None or case.find("error") is not None:
            verdicts[test] = FAILED
        elif (skip := case.find(SKIPPED)) is not None:
            verdicts[test] = SKIPPED
            skips[test] = skip.get("message", "")
        else:
            verdicts.setdefault(test, PASSED)
    counts = Counter(verdicts.values())
    notes = [f"`{test}` has failed." for test, verdict in verdicts.items() if verdict == FAILED]
    notes += [f"`{test}` was skipped: {reason}" for test, reason in skips.items()]
    notes += [f"It ran with `{name}={os.environ[name]}`." for name in SHORTENING if os.environ.get(name)]
    if runner.TIMED_OUT in codes:
        notes.append(f"The tests were not done within {MINUTES:g} minutes.")
    elif codes and not counts[FAILED]:
        notes.append(f"pytest has ended with the exit code {codes[0]}.")
    result = PASSED if not codes and counts[PASSED] else FAILED
    text = ", ".join(f"{counts[verdict]} {verdict}" for verdict in (PASSED, FAILED, SKIPPED) if counts[verdict])
    return AreaResult(commit, result, sum(outcome.seconds for outcome in outcomes) / 60, text or "none", tuple(notes))


def run_parts(root: Path, area: str, needs: Needs, logs: Path, environment: Mapping[str, str]) -> Iterator[Outcome]:
    """Run the parts of an area one after the other, within one time limit."""
    minutes: float = MINUTES
    for part in (part for part in PARTS if part in needs.parts):
        junit = logs / f"{part}.xml"
        junit.unlink(missing_ok=True)
        command = [*PYTEST, *OPTIONS, *PARTS[part], f"--suite={area}", f"--junit-xml={junit}", *needs.folders]
        outcome = runner.run(Check(f"{area}, {part}", command, junit.with_suffix(".log"), minutes, root, environment))
        if outcome.code and not runner.interrupted.is_set():
            runner.print_output(outcome.check)
        print(outcome, flush=True)
        yield outcome
        if outcome.code == runner.TIMED_OUT:
            return
        minutes -= outcome.seconds / 60


def run_area(root: Path, area: str, needs: Mapping[str, Needs]) -> AreaResult:
    """Run an area's tests, on a new cluster if they need one, so that no earlier failure can affect them."""
    head = git(root, "log", "-1", "--format=%H", "--", *SOURCES).stdout[:8]  # a commit of results is no new code
    dirty = f"{head}-dirty"
    commit = head if has_code_of(root, head) else dirty
    logs = root / RESULTS.name / commit / area
    print(f"\n── {area}: the output goes to {logs}", flush=True)
    if area not in needs:
        return AreaResult(commit, FAILED, 0, "none", ("No test has this area's marker.",))
    environment = {}
    if needs[area].has_cluster_tests:
        try:
            suite_setup.delete_clusters(logs)
            suite_setup.build_images([*needs["ci"].images, *needs[area].images], logs)
            environment = suite_setup.create_cluster(logs)
        except SetupFailed as error:
            return AreaResult(commit, NOT_RUN, 0, "none", (str(error),))
    outcomes = list(run_parts(root, area, needs[area], logs, environment))
    return result_of(commit if has_code_of(root, head) else dirty, outcomes)


def run_areas(root: Path, names: Sequence[str]) -> int:
    """Run the named areas, or the remaining ones; return 0 when the named ones, or all, have passed."""
    areas = names or remaining(root)
    print(f"Areas to run: {', '.join(areas) or 'none'}.", flush=True)
    needs = suite_setup.collect(root, "tests", root / RESULTS.name) if areas else {}
    for area in areas:
        result = run_area(root, area, needs)
        if runner.interrupted.is_set():
            rest = f' AREA="{" ".join(areas[areas.index(area) :])}"' if names else ""
            print(f"Interrupted. `make release-test{rest}` resumes, and starts {area} again.")
            return runner.INTERRUPTED
        release_report.write(root, {**release_report.read(root), area: result})
    results = {area: run for area, run in release_report.read(root).items() if area in (names or AREAS)}
    print(f"\nThe report is {release_report.FILE}.")
    for area, run in results.items():
        print(f"{'✓' if run.result == PASSED else '✗'} {area}: {run.result} at {run.commit}; tests: {run.counts}")
    return 0 if all(run.result == PASSED for run in results.values()) else 1


def main(arguments: Sequence[str]) -> int:
    """Run or list areas, as the command line says."""
    parser = argparse.ArgumentParser(prog="python -m scripts.release_test", description=__doc__)
    parser.add_argument("areas", nargs="*", metavar="AREA", help="run these, also if they have a result")
    parser.add_argument("--list", action="store_true", help="only print the areas that have not run on this code")
    options = parser.parse_args(arguments)
    if unknown := [area for area in options.areas if area not in AREAS]:
        parser.error(f"There is no area {unknown[0]}. The areas are: {', '.join(AREAS)}.")
    if git(ROOT, "rev-parse", "HEAD").returncode:
        parser.error("This needs a clone of the repository, since the report names commits.")
    if options.list:
        print(*remaining(ROOT), sep="\n")
        return 0
    runner.handle_signals()
    try:
        return run_areas(ROOT, options.areas)
    except SetupFailed as error:
        print(error, file=sys.stderr)
        return 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
