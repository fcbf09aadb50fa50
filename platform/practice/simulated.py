"""Simulated command execution without containers, shared by the practice cluster and the test fakes."""

from __future__ import annotations

import re
import shlex
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import PurePosixPath

STDOUT, STDERR = 1, 2
NOWHERE = "/no/such/"  # programs under this path do not exist
SHELLS = {"sh", "bash", "ash"}
_BRANCH = re.compile(r"\|\||&&|^\s*(if|case) ", re.MULTILINE)


@dataclass
class SimulatedResult:
    """A command's output on each stream, its duration in seconds, and its exit code."""

    exit_code: int = 0
    seconds: float = 0.0
    output: list[tuple[int, str]] = field(default_factory=list)


def has_program(command: Sequence[str]) -> bool:
    """Return whether a container would have the program."""
    return not command[0].startswith(NOWHERE)


def simulate(command: Sequence[str]) -> SimulatedResult:
    """Simulate a command: echo, sleep, true, false and exit behave as usual; any other program succeeds."""
    done = SimulatedResult()
    _run(list(command), done)
    return done


def _run(words: list[str], done: SimulatedResult) -> bool:
    """Simulate one command; return whether the script continues."""
    stream = STDERR if ">&2" in words else STDOUT
    words = [word for word in words if word != ">&2"]
    name = PurePosixPath(words[0]).name
    done.exit_code = 0
    if name in SHELLS and len(words) > 2 and words[1].startswith("-") and "c" in words[1]:
        return _script(words[2], done)
    if name == "echo":
        done.output.append((stream, " ".join(words[1:]) + "\n"))
    elif name == "sleep":
        done.seconds += _number(words)
    elif name == "false":
        done.exit_code = 1
    elif name == "exit":
        done.exit_code = int(_number(words))
        return False
    elif name != "true":
        done.output.append((STDOUT, f"{name} is not really run here; it counts as done.\n"))
    return True


def _script(text: str, done: SimulatedResult) -> bool:
    if _BRANCH.search(text):  # which of its lines would run is not known
        return _run(["a script"], done)
    for line in text.replace("\n", ";").split(";"):
        try:
            words = shlex.split(line)
        except ValueError:
            words = ["a script"]
        if words and not _run(words, done):
            return False
    return True


def _number(words: Sequence[str]) -> float:
    try:
        return float(words[1])
    except IndexError, ValueError:
        return 0.0
