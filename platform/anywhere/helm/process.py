"""Run a subprocess with verbatim arguments, resource limits, a deadline and cancellation; it dies with its parent.

A worker is a large process, and forking it copies its page tables while all its threads wait: 14 ms of CPU time for a
program that takes 1 ms. So small wrapper programs set the limits; only when `setpriv` is missing does a fork of the
worker set them itself.
"""

from __future__ import annotations

import ctypes
import functools
import os
import resource
import selectors
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any, BinaryIO

from anywhere.kubernetes.errors import Stopped, TimedOut, TooLarge

GRACE_SECONDS = 10.0
POLL_SECONDS = 0.1
MAX_OUTPUT = 32 * 1024 * 1024
MAX_STDERR = 256 * 1024
_PR_SET_PDEATHSIG = 1
_prctl = ctypes.CDLL(None, use_errno=True).prctl if sys.platform == "linux" else None


# Arguments: our pid, the limits in `ulimit` units, then the program and its arguments, which no shell interprets.
_LIMITED_SHELL = """\
[ "$PPID" = "$1" ] || exit 127
ulimit -c 0 && ulimit -t "$2" && ulimit -v "$3" && ulimit -f "$4" && { ulimit -n "$5" 2>/dev/null || :; } || exit 127
shift 5
exec "$@"
"""


@dataclass(frozen=True)
class ProcessLimits:
    """Resource limits of a subprocess. Go programs reserve much address space: Helm needs 2 GiB to work well."""

    cpu_seconds: int = 60
    address_space: int = 3 * 1024**3
    file_size: int = 64 * 1024**2
    open_files: int = 256


RENDER_LIMITS = ProcessLimits(cpu_seconds=10, address_space=2 * 1024**3)  # for a chart, which may be hostile


@dataclass(frozen=True)
class ProcessResult:
    """How a program ended. `stderr` is the last part of its error output."""

    code: int  # negative: the signal that ended it
    stdout: bytes
    stderr: bytes
    is_over_limit: bool = False  # it used up its CPU time


@functools.cache
def _setpriv() -> str | None:
    """Return the path of `setpriv`, which kills a process when its parent dies; None if missing or unable to."""
    found = shutil.which("setpriv", path="/usr/bin:/bin:/usr/sbin:/sbin")
    if found is None:
        return None
    tried = subprocess.run([found, "--pdeathsig", "KILL", "/bin/sh", "-c", ":"], capture_output=True, check=False)
    return found if tried.returncode == 0 else None


def start(
    argv: Sequence[str],
    *,
    env: Mapping[str, str],
    cwd: Path,
    has_input: bool,
    limits: ProcessLimits,
    pass_fds: Sequence[int] = (),
) -> subprocess.Popen[bytes]:
    """Start a program and return its process, which must be passed to `run` or `discard`."""
    process = _guarded(
        argv,
        limits,
        stdin=subprocess.PIPE if has_input else subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        env=dict(env),
        cwd=cwd,
        close_fds=True,
        pass_fds=tuple(pass_fds),
        start_new_session=True,
    )
    # The threads of a Go program wake hundreds of times; under SCHED_BATCH they do not preempt the portal's threads.
    if sys.platform == "linux":
        with suppress(OSError):
            os.sched_setscheduler(process.pid, os.SCHED_BATCH, os.sched_param(0))
    return process


def discard(process: subprocess.Popen[bytes]) -> None:
    """Kill a program that never got its input, before closing stdin: it might mistake EOF for empty input."""
    _kill_group(process.pid, signal.SIGKILL)
    process.wait()
    for pipe in (process.stdin, process.stdout, process.stderr):
        if pipe is not None:
            pipe.close()


def _guarded(argv: Sequence[str], limits: ProcessLimits, **options: Any) -> subprocess.Popen[bytes]:
    setpriv = _setpriv()
    if setpriv is None:
        options["preexec_fn"] = _prepare(os.getpid(), limits)
        return subprocess.Popen(list(argv), **options)
    numbers = (
        os.getpid(), limits.cpu_seconds, limits.address_space // 1024, limits.file_size // 512, limits.open_files
    )  # fmt: skip
    guard = [setpriv, "--pdeathsig", "KILL", "/bin/sh", "-c", _LIMITED_SHELL, "sh", *map(str, numbers)]
    return subprocess.Popen([*guard, *argv], **options)


def _prepare(parent: int, limits: ProcessLimits) -> Callable[[], None]:
    """Return the function that the child runs before exec."""

    def prepare() -> None:
        if _prctl is not None:  # macOS has no such signal, and refuses a limit below the space that is already mapped
            _prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)
            resource.setrlimit(resource.RLIMIT_AS, (limits.address_space, limits.address_space))
        if os.getppid() != parent:
            os._exit(127)
        resource.setrlimit(resource.RLIMIT_CPU, (limits.cpu_seconds, limits.cpu_seconds + 2))
        resource.setrlimit(resource.RLIMIT_FSIZE, (limits.file_size, limits.file_size))
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        few = limits.open_files if most == resource.RLIM_INFINITY else min(limits.open_files, most)
        resource.setrlimit(resource.RLIMIT_NOFILE, (few, few))

    return prepare


def run(
    argv: Sequence[str],
    *,
    env: Mapping[str, str],
    cwd: Path,
    stdin: bytes | None = None,
    seconds: float = 60.0,
    limits: ProcessLimits = ProcessLimits(),
    cancelled: Callable[[], bool] = lambda: False,
    started: subprocess.Popen[bytes] | Pipes | None = None,
) -> ProcessResult:
    """Run the program until it exits and return the result.

    `started` is the same program, prestarted with `start`; if it is a Pipes, it has already received its input.
    Raise Stopped when `cancelled` returns true, TimedOut after `seconds`, and TooLarge when the output is too large.
    In each case the whole process group gets SIGTERM, then SIGKILL some seconds later, and is gone on return.
    """
    if isinstance(started, Pipes):
        talk = started
    else:
        process = started or start(argv, env=env, cwd=cwd, has_input=stdin is not None, limits=limits)
        talk = Pipes(process, stdin)
    process = talk.process
    ends = time.monotonic() + seconds
    try:
        while talk.is_open:
            if cancelled():
                raise Stopped("The operation was stopped.", outcome_unknown=True)
            if time.monotonic() > ends:
                raise TimedOut(f"The program did not end within {seconds:g} seconds.", outcome_unknown=True)
            talk.step(POLL_SECONDS)
        used = processor_seconds(process.pid)
        process.wait(timeout=max(ends - time.monotonic(), 1.0))
    except subprocess.TimeoutExpired:
        _terminate(process, talk)
        raise TimedOut(f"The program did not end within {seconds:g} seconds.", outcome_unknown=True) from None
    except BaseException:
        _terminate(process, talk)
        raise
    finally:
        talk.close()
        _kill_group(process.pid, signal.SIGKILL)
    return ProcessResult(process.returncode, bytes(talk.stdout), bytes(talk.stderr), used >= limits.cpu_seconds - 1)


def processor_seconds(pid: int) -> float:
    """Return the CPU time of a process that has not been reaped yet; 0 if the system does not report it."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text(encoding="utf-8", errors="replace").rsplit(")", 1)[1].split()
    except OSError, IndexError:
        return 0.0
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def _kill_group(group: int, number: int) -> None:
    try:
        os.killpg(group, number)
    except ProcessLookupError, PermissionError:
        return


def _terminate(process: subprocess.Popen[bytes], talk: Pipes) -> None:
    """Terminate the process group: SIGTERM, then SIGKILL after the grace period."""
    _kill_group(process.pid, signal.SIGTERM)
    ends = time.monotonic() + GRACE_SECONDS
    while process.poll() is None and time.monotonic() < ends:
        if not talk.is_open:
            time.sleep(0.02)
            continue
        try:
            talk.step(POLL_SECONDS)
        except TooLarge:
            talk.close()
    _kill_group(process.pid, signal.SIGKILL)
    process.wait()


class Pipes:
    """Writes stdin and collects stdout and stderr, each up to its size limit.

    `signal` is an extra pipe; it is set to None once it becomes readable or its other end is closed.
    """

    def __init__(self, process: subprocess.Popen[bytes], stdin: bytes | None, signal: BinaryIO | None = None) -> None:
        self.process = process
        self.signal = signal
        self.stdout = bytearray()
        self.stderr = bytearray()
        self.pending = memoryview(stdin or b"")
        self.selector = selectors.DefaultSelector()
        for pipe in (process.stdout, process.stderr):
            assert pipe is not None
            os.set_blocking(pipe.fileno(), False)
            self.selector.register(pipe, selectors.EVENT_READ)
        if process.stdin is not None:
            os.set_blocking(process.stdin.fileno(), False)
            self.selector.register(process.stdin, selectors.EVENT_WRITE)
        if signal is not None:
            self.selector.register(signal, selectors.EVENT_READ)

    @property
    def is_open(self) -> bool:
        """Return whether something is still to be read or written."""
        return bool(self.selector.get_map())

    def step(self, seconds: float) -> None:
        """Read from and write to the pipes that are ready, waiting at most `seconds`."""
        for key, _ in self.selector.select(seconds):
            if key.fileobj is self.signal:
                self.selector.unregister(self.signal)
                self.signal = None
            elif key.fileobj is self.process.stdin:
                self._feed()
            else:
                self._gather(key.fileobj)

    def _drop(self, pipe: object) -> None:
        self.selector.unregister(pipe)  # type: ignore[arg-type]
        pipe.close()  # type: ignore[attr-defined]

    def _feed(self) -> None:
        pipe = self.process.stdin
        assert pipe is not None
        try:
            self.pending = self.pending[os.write(pipe.fileno(), self.pending[:65536]) :]
        except BlockingIOError:
            return
        except BrokenPipeError:
            self.pending = memoryview(b"")
        if not self.pending:
            self._drop(pipe)

    def _gather(self, pipe: object) -> None:
        try:
            data = os.read(pipe.fileno(), 262144)  # type: ignore[attr-defined]
        except BlockingIOError:
            return
        if not data:
            self._drop(pipe)
        elif pipe is self.process.stdout:
            self.stdout += data
            if len(self.stdout) > MAX_OUTPUT:
                raise TooLarge(
                    f"The program's output is larger than {MAX_OUTPUT // 1048576} MiB.", outcome_unknown=True
                )
        else:
            self.stderr += data
            del self.stderr[:-MAX_STDERR]

    def close(self) -> None:
        """Close all pipes."""
        for key in list((self.selector.get_map() or {}).values()):
            self._drop(key.fileobj)
        self.selector.close()
