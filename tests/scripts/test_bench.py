"""`make bench` reports a benchmark that crashes or hangs, with the results that it gave before."""

import sys

from tests.bench.__main__ import run
from tests.bench.result import MISSED, Result

RESULT = Result("a figure", 1, 2, "s", "≤ 2 s", True).line()


def test_a_crash_is_reported_with_its_error_after_the_results_so_far() -> None:
    result, crash = run("one", [sys.executable, "-c", f"print({RESULT!r}, flush=True); raise KeyError('gone')"])
    assert result == RESULT
    assert crash.startswith(f"{MISSED} one") and "KeyError: 'gone'" in crash


def test_a_benchmark_that_hangs_is_ended_and_reported() -> None:
    (line,) = run("one", [sys.executable, "-c", "import signal; signal.pause()"], seconds=0.2)
    assert line.startswith(f"{MISSED} one was not done")
