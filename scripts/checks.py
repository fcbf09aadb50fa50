"""Runs groups of checks, all of them even when one fails, and sums up at the end with the output of failed ones.

python -m scripts.checks GROUP [CHECK…]   the checks of a group, or those of them that are named
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from scripts.slices import CONTRACTS, Slice

ROOT = Path(__file__).resolve().parents[1]
WORKERS = os.environ.get("ANYWHERE_TEST_WORKERS", "3")  # processes for the Python tests, which mostly wait
PYTEST = (sys.executable, "-m", "pytest", "-q")
VITEST = ("npm", "test", "--", "--maxWorkers=1")  # beside the Python tests, a second one only repeats the imports
PORTALS = os.environ.get("ANYWHERE_TEST_PORTALS", "1")  # processes, each with a portal, for the tests on a cluster
QUICK = "not slow and not portal"
SEPARATE_SUITES = ("cluster", "browser", "bench", "package")  # folders that `make test` does not run with the others
TIMES = "--durations=15"
STACKS = "tests/cluster/path/test_bundled_stacks.py"
LIFE = "tests/cluster/path/test_life.py"
THROUGH_PORTAL = {"stacks": STACKS, "life": LIFE}  # suites that install by the portal, not by Helm alone
CHARTS = "tests/cluster/charts"
FAULTS = ("tests/cluster/path", "tests/cluster/test_stacks.py", "tests/cluster/test_watcher.py")
# Time limit of each chart's suite in minutes, with three nodes on two cores.
LIMITS = {
    "cassandra": 90, "jupyter": 40, "kafka": 90, "model-server": 45, "object-store": 60, "postgresql": 75, "spark": 75,
    "llm-server": 20, "spark-job": 45, "valkey": 75, "mlflow": 15, "plans": 120, "promises": 60,
    "any-uid": 60, "monitoring": 35, "stacks": 60, "life": 30, "job": 30,
    "webapp": 20, "registry": 10,
    "table-store": 15, "mariadb": 20, "nats": 15,
}  # fmt: skip
CLEANUP = 180  # seconds that a timed-out check gets to exit on its own
NOTHING_COLLECTED = 5  # pytest's exit code
TAIL_LINES = 120  # lines of a failed check repeated at the end
INTERRUPTED, TIMED_OUT = 130, 124  # the exit codes of the shell for Ctrl-C, and of `timeout`


@dataclass(frozen=True)
class Check:
    """One command; `needs` is a path that must exist, `minutes` is the time limit.

    Checks in one `lane` run in sequence, and a group's lanes run in parallel, since they mostly wait. Checks
    without a lane follow, with the machine to themselves.
    """

    title: str
    command: Sequence[str]
    needs: str
    folder: str = "."
    lane: str = ""
    minutes: float = 24 * 60


def start_of(chart: str) -> str:
    """Return the prefix of a chart's test file names."""
    return f"test_{chart.replace('-', '_')}"


def spread(workers: str) -> Sequence[str]:
    """Return pytest's options to distribute files over `workers` processes."""
    return ("-n", workers, "-p", "tests.support.distribution") if workers != "1" else ()


def suite(chart: str, minutes: int) -> Check:
    """Return the check that tests a chart on a cluster: quick and slow tests, with real clients."""
    if chart in THROUGH_PORTAL:
        return Check(chart, [*PYTEST, THROUGH_PORTAL[chart], TIMES], CHARTS, minutes=minutes)
    start = start_of(chart)
    files = sorted(path.relative_to(ROOT) for path in (ROOT / CHARTS).glob(f"{start}*.py"))
    longer = [start_of(other) for other in LIMITS if other.startswith(f"{chart}-")]
    names = [str(file) for file in files if not any(file.name.startswith(other) for other in longer)]
    if not names:
        raise LookupError(f"{CHARTS} has no tests of {chart}.")
    return Check(chart, [*PYTEST, *names, TIMES], CHARTS, minutes=minutes)


def python_tests(marks: str) -> Check:
    """Return the check of the Python tests with these marks that need neither a cluster nor a browser."""
    apart = (f"--ignore=tests/{folder}" for folder in SEPARATE_SUITES)
    return Check("Python tests", [*PYTEST, *spread(WORKERS), *apart, "-m", marks], "tests", lane="python")


def browser_tests(marks: str) -> Check:
    """Return the check of the tests in Chromium with these marks."""
    return Check("Browser tests", [*PYTEST, "tests/browser", "-m", marks], "tests/browser", lane="browser")


def slice_tests(one: Slice, minutes: float) -> Check:
    """Return the check of a slice of the long tests; tests/conftest.py gives each of them its marker."""
    where = ["tests/cluster"] if one.needs_cluster else ["tests", "--ignore=tests/cluster", *spread("2")]
    command = [*PYTEST, *where, "-m", f"slice(name='{one.name}')", "--exitfirst", TIMES]
    return Check(one.name, command, "tests", minutes=minutes)


CHECKS = {
    "test": [
        python_tests("not long"),
        Check("Browser app's tests", VITEST, "frontend/package.json", "frontend", lane="browser"),
        browser_tests("not long"),
    ],
    "long": [python_tests("long"), browser_tests("long")],
    "contracts": [
        Check(
            "Released clients and data, API and commands",
            [*PYTEST, *spread("3"), *CONTRACTS, "-m", "not slice", TIMES],
            "tests",
        )
    ],
    "cluster": [
        Check(
            "Portal on a cluster",
            [*PYTEST, *spread(PORTALS), "tests/cluster", f"--ignore={CHARTS}", "-m", QUICK, TIMES],
            "tests/cluster",
            lane="portal",
        ),
        Check("Basic charts on a cluster", [*PYTEST, CHARTS, "-m", QUICK, TIMES], CHARTS, lane="charts"),
    ],
    "faults": [
        Check("Kills on a practice cluster", [*PYTEST, "tests/faults"], "tests/faults"),
        Check("Faults, at length", [*PYTEST, *FAULTS, f"--ignore={STACKS}", f"--ignore={LIFE}", "-m", "slow"], STACKS),
    ],
    "charts": [suite(chart, minutes) for chart, minutes in LIMITS.items()],
    "package": [Check("The installed package", [*PYTEST, "tests/package", TIMES], "tests/package")],
    "portal": [Check("The portal on Kubernetes", [*PYTEST, "tests/cluster", "-m", "portal"], "tests/cluster")],
}


@dataclass(frozen=True)
class Outcome:
    """How a check ended: its code, closing line, seconds, and the last output of a failed one."""

    check: Check
    code: int
    last: str
    seconds: float
    output: Sequence[str] = ()

    def __str__(self) -> str:
        return f"{'✓' if self.code == 0 else '✗'} {self.check.title} ({self.seconds:.0f} s): {self.last}"


def main(arguments: Sequence[str]) -> int:
    """Run the named group, or the checks of it that are named; 0 when every one passed."""
    if not arguments or arguments[0] not in CHECKS:
        print(f"usage: python -m scripts.checks {'|'.join(CHECKS)} [CHECK…]", file=sys.stderr)
        return 2
    checks = [check for check in CHECKS[arguments[0]] if not arguments[1:] or check.title in arguments[1:]]
    if unknown := set(arguments[1:]) - {check.title for check in checks}:
        known = ", ".join(check.title for check in CHECKS[arguments[0]])
        print(f"There is no {' and no '.join(sorted(unknown))} in {arguments[0]}: {known}.", file=sys.stderr)
        return 2
    needs_cluster = any(part.startswith("tests/cluster") for check in checks for part in check.command)
    if needs_cluster and not os.environ.get("KUBECONFIG"):
        print("KUBECONFIG is not set: name the kubeconfig of a cluster to test on.", file=sys.stderr)
        return 2
    handle_signals()
    lanes = {check.lane: [other for other in checks if other.lane == check.lane] for check in checks if check.lane}
    with ThreadPoolExecutor(max(1, len(lanes))) as pool:
        done = list(pool.map(lambda lane: [run(check, f"{check.title} │ ") for check in lane], lanes.values()))
    outcomes = [outcome for lane in done for outcome in lane]
    outcomes += [run(check) for check in checks if not check.lane]
    return summarize(outcomes)


def summarize(outcomes: Sequence[Outcome]) -> int:
    """Print the output of failed checks and a line for each check; return the exit code."""
    for outcome in outcomes:
        if outcome.code != 0:
            print(f"\n── Output of {outcome.check.title}:", *outcome.output, sep="\n")
    print("", *outcomes, sep="\n")
    if interrupted.is_set():
        return INTERRUPTED
    return 0 if all(outcome.code == 0 for outcome in outcomes) else 1


running: set[subprocess.Popen[str]] = set()
interrupted = threading.Event()


def handle_signals() -> None:
    """Pass Ctrl-C and the signals that end this process on to the checks."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, interrupt)


def interrupt(*_: object) -> None:
    """Interrupt the running checks as Ctrl-C does, so that they clean up and end, and start no others."""
    interrupted.set()
    for process in tuple(running):
        send(process, signal.SIGINT)


def send(process: subprocess.Popen[str], number: int) -> None:
    """Send a signal to a check and to the programs that it has started."""
    with suppress(ProcessLookupError):
        os.killpg(process.pid, number)


def run(check: Check, prefix: str = "") -> Outcome:
    """Run one check and show its output, with `prefix` before each line."""
    if not (ROOT / check.needs).exists():
        return Outcome(check, 1, f"{check.needs} is not there", 0.0)
    if interrupted.is_set():
        return Outcome(check, INTERRUPTED, "not begun", 0.0)
    print(f"\n── {check.title}: {' '.join(check.command)}", flush=True)
    started = time.monotonic()
    environment = {**os.environ, "CI": "1"}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    process = subprocess.Popen(
        check.command,
        cwd=ROOT / check.folder,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        start_new_session=True,  # Ctrl-C reaches it once, by `interrupt`
    )
    running.add(process)
    output: list[str] = []
    limit = 60 * check.minutes
    over = [
        threading.Timer(limit, send, [process, signal.SIGINT]),  # it can still clean up and report its progress
        threading.Timer(limit + CLEANUP, send, [process, signal.SIGKILL]),
    ]
    for timer in over:
        timer.daemon = True  # an abandoned check does not wait for its time limit
        timer.start()
    assert process.stdout is not None
    for line in process.stdout:
        print(prefix + line, end="", flush=True)
        output.append(line.rstrip())
    code = process.wait()
    running.discard(process)
    seconds = time.monotonic() - started
    for timer in over:
        timer.cancel()
    if seconds >= limit:
        return Outcome(check, TIMED_OUT, f"not done within {check.minutes:.0f} min", seconds, output[-TAIL_LINES:])
    last = "no test was found" if code == NOTHING_COLLECTED else next((text for text in reversed(output) if text), "")
    return Outcome(check, code, last.strip(), seconds, output[-TAIL_LINES:])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
