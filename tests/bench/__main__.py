"""`make bench`: run the named benchmarks (default: all), print one line per result, fail on a missed goal or a crash.

Each runs in a process of its own, with its own database: Django is set up once in a process, and the memory and caches
that one benchmark leaves would change the figures of the next.
"""

from __future__ import annotations

import importlib
import logging
import subprocess
import sys
import threading
import time
from collections.abc import Sequence
from pathlib import Path

from tests.bench.result import MET, MISSED

BENCHES = sorted(path.stem.removeprefix("bench_") for path in Path(__file__).parent.glob("bench_*.py"))
HERE = "--in-this-process"
LIMIT = 2 * 3600  # seconds for one benchmark; first_use installs every package and its peer


def measure(name: str) -> None:
    """Print the results of one benchmark."""
    importlib.import_module("tests.support.embedded")  # starts PostgreSQL and Valkey
    for talkative in ("httpx2", "mail.log"):
        logging.getLogger(talkative).setLevel(logging.WARNING)  # results are printed, not each request
    for result in importlib.import_module(f"tests.bench.bench_{name}").measure():
        print(result.line(), flush=True)


def run(name: str, command: Sequence[str], seconds: float = LIMIT) -> list[str]:
    """Run a benchmark's process and show its output; return its results, and a line for a crash."""
    started, results, last = time.monotonic(), [], ""
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        limit = threading.Timer(seconds, process.kill)
        limit.daemon = True
        limit.start()
        for line in process.stdout or ():
            print(line, end="", flush=True)
            last = line.strip() or last
            if line.startswith((MET, MISSED)):
                results.append(line.rstrip())
    limit.cancel()
    took = time.monotonic() - started
    print(f"   ({name}: {took:.0f} s)", flush=True)
    if took >= seconds:
        results.append(f"{MISSED} {name} was not done within {seconds:g} s")
    elif process.returncode:
        results.append(f"{MISSED} {name} crashed with exit code {process.returncode}: {last}")
    return results


def main(names: Sequence[str]) -> int:
    """Run the benchmarks and repeat their results; return 0 when every goal was met."""
    if unknown := set(names) - set(BENCHES):
        print(f"There is no benchmark {', '.join(sorted(unknown))}. There are: {', '.join(BENCHES)}.", file=sys.stderr)
        return 2
    results = [
        line for name in names or BENCHES for line in run(name, [sys.executable, "-m", "tests.bench", HERE, name])
    ]
    print("", "── Results", *results, sep="\n")
    return 1 if any(line.startswith(MISSED) for line in results) else 0


if __name__ == "__main__":
    if sys.argv[1:2] == [HERE]:
        measure(sys.argv[2])
    else:
        sys.exit(main(sys.argv[1:]))
