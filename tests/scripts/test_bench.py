"""What makes `make bench` fail, and how it records ratios. The benchmarks here only print given results."""

import ast
import json
import re
import sys
from dataclasses import asdict, replace
from pathlib import Path

import pytest
import yaml

from tests.bench.__main__ import NOISE, RECORDED, RESULT, run, run_all
from tests.bench.result import MISSED, Result

TIME = Result("time", 1, 2, "s", "≤ 2 s", True)
RATE = Result("rate", 4, 2, "a second", "≥ 1 of the peer", True)
LOST = Result("lost", 1, None, "installs", "0", False, is_required=True)


def printing(*results: Result, then: str = "") -> list[str]:
    lines = "\n".join(RESULT + json.dumps(asdict(one)) for one in results)
    return [sys.executable, "-c", f"print({lines!r}, flush=True); {then}"]


@pytest.fixture
def file(tmp_path: Path) -> Path:
    ratios = {"one": {"time": {"ratio": 0.5, "noise": 0.2}, "rate": {"ratio": 2, "noise": 0.2}}}
    (tmp_path / "recorded.yaml").write_text(yaml.safe_dump(ratios))
    return tmp_path / "recorded.yaml"


def test_a_crash_is_reported_with_its_error_after_the_results_so_far() -> None:
    results, (crash,) = run("one", printing(TIME, then="raise KeyError('gone')"))
    assert results == [TIME]
    assert crash.startswith(f"{MISSED} one") and "KeyError: 'gone'" in crash


def test_a_benchmark_that_hangs_is_ended_and_reported() -> None:
    _, (line,) = run("one", [sys.executable, "-c", "import signal; signal.pause()"], seconds=0.2)
    assert line.startswith(f"{MISSED} one was not done")


@pytest.mark.parametrize(
    ("result", "ours", "code"),
    [(TIME, 0.1, 0), (TIME, 1.15, 0), (TIME, 1.25, 1), (RATE, 40, 0), (RATE, 3.4, 0), (RATE, 3.2, 1), (RATE, 0, 1)],
)
def test_a_ratio_fails_when_it_is_worse_than_noise_explains(file: Path, result: Result, ours: float, code: int) -> None:
    assert run_all({"one": printing(replace(result, ours=ours))}, file) == code


def test_missed_goals_and_ratios_that_were_left_out_are_listed_apart(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    missed = replace(TIME, met=False)
    assert run_all({"one": printing(missed)}, file) == 0
    summary = f"── Recorded, but not measured\n  one: rate\n\n── Missed goals\n{missed.line()}\n"
    assert capsys.readouterr().out.endswith(summary)


@pytest.mark.parametrize("record", [False, True])
@pytest.mark.parametrize("command", [printing(replace(TIME, ours=0.1), LOST), printing(TIME, then="1 / 0")])
def test_a_broken_condition_or_a_crash_fails_and_is_not_recorded(file: Path, command: list[str], record: bool) -> None:
    before = file.read_text()
    assert run_all({"one": command}, file, record=record) == 1
    assert file.read_text() == before


def test_recording_keeps_the_noise_and_what_was_not_measured(file: Path) -> None:
    commands = {"one": printing(replace(TIME, ours=3)), "two": printing(RATE, replace(LOST, ours=0, met=True))}
    assert run_all(commands, file, record=True) == 0
    assert yaml.safe_load(file.read_text()) == {
        "one": {"time": {"ratio": 1.5, "noise": 0.2}, "rate": {"ratio": 2, "noise": 0.2}},
        "two": {"rate": {"ratio": 2, "noise": NOISE}},
    }


def can_give(benchmark: str, name: str) -> bool:
    """Return whether a string in the benchmark gives the name; an f-string may insert numbers and its other strings."""
    files = RECORDED.parent.glob(f"*{benchmark}*.py")
    nodes = [node for file in files for node in ast.walk(ast.parse(file.read_text()))]
    texts = {node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)}
    patterns = [
        "".join(re.escape(str(part.value)) if isinstance(part, ast.Constant) else "(.+)" for part in node.values)
        for node in nodes
        if isinstance(node, ast.JoinedStr) and any(isinstance(part, ast.Constant) for part in node.values)
    ]

    def gives(text: str) -> bool:
        matches = (re.fullmatch(pattern, text) for pattern in patterns)
        return text in texts or text.isdigit() or any(found and all(map(gives, found.groups())) for found in matches)

    return gives(name)


def test_every_recorded_name_is_one_that_its_benchmark_gives() -> None:
    recorded = yaml.safe_load(RECORDED.read_text())
    assert [(bench, name) for bench, names in recorded.items() for name in names if not can_give(bench, name)] == []
    assert not can_give("sets", "diff of 50 unchanged services, MySQL")
    assert not can_give("gone", "install throughput")
