"""How a step is shown and run: a title, progress while it lasts, its time, and what to do when it fails."""

import hashlib
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path


class StepFailed(Exception):
    """A step could not be done; says what happened and what one can do."""

    def __init__(self, what: str, do: str, output: str = "") -> None:
        super().__init__(what)
        self.what, self.do, self.output = what, do, output


class Progress:
    """A step's progress line; rewritten in place on a terminal, printed periodically otherwise.

    Each line is one write, so that the lines of steps that run side by side do not mix.
    """

    def __init__(self, title: str, every: float = 10.0) -> None:
        self.title, self.every = title, every
        self.started = self.last = time.monotonic()
        self.is_terminal = sys.stdout.isatty()

    def show(self, detail: str) -> None:
        """Show the current activity."""
        now = time.monotonic()
        if self.is_terminal:
            width = shutil.get_terminal_size().columns
            line = f"  {self.title}: {detail} ({now - self.started:.0f} s)"
            print("\r\033[K" + line[: width - 1], end="", flush=True)
        elif now - self.last >= self.every:
            self.last = now
            print(f"  {self.title}: {detail} ({now - self.started:.0f} s)\n", end="", flush=True)

    def end(self, mark: str, note: str) -> None:
        """Close the line with the step's result and its time."""
        lead = "\r\033[K" if self.is_terminal else ""
        tail = f": {note}" if note else ""
        print(f"{lead}{mark} {self.title}{tail} ({time.monotonic() - self.started:.1f} s)\n", end="", flush=True)


@dataclass(frozen=True)
class Step:
    """A setup step; `run` returns a short note, or None when there was nothing to do."""

    title: str
    run: Callable[[Progress], str | None]


def run_steps(*lanes: Iterable[Step]) -> int:
    """Run the lanes side by side, the steps of each in order, and return 0.

    After a failure no other step begins; when the running ones have ended, print what to do and return 1.
    """
    failures: list[tuple[Progress, StepFailed]] = []

    def run_lane(steps: Iterable[Step]) -> None:
        for step in takewhile(lambda _: not failures, steps):
            progress = Progress(step.title)
            try:
                if (note := step.run(progress)) is not None:
                    progress.end("✓", note)
            except StepFailed as failure:
                failures.append((progress, failure))
            except OSError as failure:
                do = "free disk space or correct the permissions of that path, then run this again."
                failures.append((progress, StepFailed(str(failure), do)))

    with ThreadPoolExecutor(len(lanes)) as pool:
        list(pool.map(run_lane, lanes))
    for progress, failed in failures:
        progress.end("✗", failed.what)
        if failed.output:
            print(indented(failed.output), file=sys.stderr)
        print(f"  What to do: {failed.do}", file=sys.stderr, flush=True)
    return 1 if failures else 0


def run(
    command: Sequence[str | Path],
    progress: Progress,
    *,
    do: str,
    cwd: Path | None = None,
    env: dict[str, str] | None = None,
    describe: Callable[[str], str | None] = lambda line: line.strip() or None,
) -> str:
    """Run a command, show its progress and return its output; on failure raise StepFailed with its last lines."""
    process = subprocess.Popen(
        [str(part) for part in command],
        cwd=cwd,
        env=clean_environment(env),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
    )
    lines: list[str] = []
    assert process.stdout is not None
    for line in process.stdout:
        lines.append(line)
        detail = describe(line)
        if detail:
            progress.show(detail)
    if process.wait() in (-signal.SIGINT, 128 + signal.SIGINT):  # only the main thread gets Ctrl-C itself
        raise KeyboardInterrupt
    if process.returncode:
        name = Path(str(command[0])).name
        raise StepFailed(f"{name} exited with code {process.returncode}", do, "".join(lines[-25:]))
    return "".join(lines)


def clean_environment(extra: dict[str, str] | None) -> dict[str, str]:
    """Return the environment for a child: without switches that would leave Python code uncompiled."""
    dropped = ("PYTHONDONTWRITEBYTECODE", "PYTHONHOME", "PYTHONPATH", "__PYVENV_LAUNCHER__")
    return {name: value for name, value in os.environ.items() if name not in dropped} | (extra or {})


def indented(text: str) -> str:
    """Indent each line by four spaces."""
    return "\n".join("    " + line for line in text.rstrip().splitlines())


def hash_of_files(root: Path, files: Iterable[Path]) -> str:
    """Return one hash over the names and contents of the files."""
    digest = hashlib.sha256()
    for path in sorted(files):
        digest.update(str(path.relative_to(root)).encode())
        digest.update(hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()


def stamp_is(path: Path, value: str) -> bool:
    """Return whether the stamp file holds this value."""
    return path.is_file() and path.read_text().strip() == value


def write_stamp(path: Path, value: str) -> None:
    """Remember the value in the stamp file."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(value + "\n")
