"""`make bench`: run the named benchmarks (default: all) and print one line per result.

The run fails when a benchmark crashes, a required condition does not hold, or a ratio is clearly worse than the one in
`recorded.yaml`. Missed goals are listed apart and do not fail it.

Each runs in a process of its own, with its own database: Django is set up once in a process, and the memory and caches
that one benchmark leaves would change the figures of the next.
"""

from __future__ import annotations

import argparse
import importlib
import json
import logging
import subprocess
import sys
import threading
import time
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path

import yaml

from tests.bench.result import MISSED, Result

BENCHES = sorted(path.stem.removeprefix("bench_") for path in Path(__file__).parent.glob("bench_*.py"))
RECORDED = Path(__file__).with_name("recorded.yaml")
HEADING = "# By benchmark and result: the ratio to the peer, and the share by which noise may make it worse.\n"
NOISE = 0.25  # of a ratio that is recorded for the first time
HERE = "--in-this-process"
RESULT = "result: "  # begins a line in which a benchmark's process hands over a result
LIMIT = 2 * 3600  # seconds for one benchmark; first_use installs every package and its peer


def measure(name: str) -> None:
    """Print the results of one benchmark as JSON."""
    importlib.import_module("tests.support.embedded")  # starts PostgreSQL and Valkey
    for talkative in ("httpx2", "mail.log"):
        logging.getLogger(talkative).setLevel(logging.WARNING)  # results are printed, not each request
    for result in importlib.import_module(f"tests.bench.bench_{name}").measure():
        print(RESULT + json.dumps(asdict(result)), flush=True)


def run(name: str, command: Sequence[str], seconds: float = LIMIT) -> tuple[list[Result], list[str]]:
    """Run a benchmark's process and show its output; return its results, and a line for each fault."""
    started, results, last = time.monotonic(), [], ""
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        limit = threading.Timer(seconds, process.kill)
        limit.daemon = True
        limit.start()
        for line in process.stdout or ():
            if line.startswith(RESULT):
                results.append(Result(**json.loads(line.removeprefix(RESULT))))
                print(results[-1].line(), flush=True)
            else:
                print(line, end="", flush=True)
                last = line.strip() or last
    limit.cancel()
    took = time.monotonic() - started
    print(f"   ({name}: {took:.0f} s)", flush=True)
    faults = [one.line() for one in results if one.is_required and not one.met]
    if took >= seconds:
        faults.append(f"{MISSED} {name} was not done within {seconds:g} s")
    elif process.returncode:
        faults.append(f"{MISSED} {name} crashed with exit code {process.returncode}: {last}")
    return results, faults


def run_all(commands: Mapping[str, Sequence[str]], file: Path = RECORDED, *, record: bool = False) -> int:
    """Run the benchmarks, compare them with the recorded ratios and print a summary; return the exit code.

    With `record`, the ratios of each benchmark that has no fault are written to the file first.
    """
    recorded = yaml.safe_load(file.read_text())
    met, missed, unmeasured, failed = [], [], [], []
    for name, command in commands.items():
        results, faults = run(name, command)
        known = recorded.get(name, {})
        ratios = {one.name: one.ratio for one in results if one.ratio and not one.is_required}
        if record and ratios and not faults:
            for key, ratio in ratios.items():
                known[key] = {"ratio": float(f"{ratio:.3g}"), "noise": known.get(key, {}).get("noise", NOISE)}
            recorded[name] = known
            file.write_text(HEADING + yaml.safe_dump(recorded, default_flow_style=None, allow_unicode=True, width=200))
        failed += faults + [
            f"{MISSED} {one.name}: the ratio {one.ratio:.3g} is clearly worse than the recorded {entry['ratio']:g}"
            for one in results
            if (entry := known.get(one.name)) and one.is_worse_than(entry["ratio"], entry["noise"])
        ]
        met += [one.line() for one in results if one.met]
        missed += [one.line() for one in results if not one.met and not one.is_required]
        given = {one.name for one in results}
        unmeasured += [f"  {name}: {key}" for key in known if key not in given]
    summary = {"Results": met, "Recorded, but not measured": unmeasured, "Missed goals": missed, "Failures": failed}
    for title, lines in summary.items():
        if lines:
            print("", f"── {title}", *lines, sep="\n")
    return 1 if failed else 0


def main() -> int:
    """Run the benchmarks that the command line names; return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m tests.bench")
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(BENCHES))
    parser.add_argument("--record", action="store_true", help=f"write the measured ratios to {RECORDED.name}")
    options = parser.parse_args()
    if unknown := set(options.names) - set(BENCHES):
        parser.error(f"There is no benchmark {', '.join(sorted(unknown))}. There are: {', '.join(BENCHES)}.")
    commands = {name: [sys.executable, "-m", "tests.bench", HERE, name] for name in options.names or BENCHES}
    return run_all(commands, record=options.record)


if __name__ == "__main__":
    if sys.argv[1:2] == [HERE]:
        measure(sys.argv[2])
    else:
        sys.exit(main())
