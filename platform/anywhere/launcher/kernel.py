"""What prevents leftover processes: the parent-death signal, adoption of orphans, the process table.

Only Linux has the first two. Elsewhere the next start ends what a killed launcher left.
"""

from __future__ import annotations

import ctypes
import os
import signal
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import psutil

PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36
IS_LINUX = sys.platform == "linux"
LISTS_CHILDREN = Path("/proc/thread-self/children").exists()  # Linux with CONFIG_PROC_CHILDREN
_libc = ctypes.CDLL(None, use_errno=True) if IS_LINUX else None


def die_with_parent(death_signal: int) -> Callable[[], None]:
    """Return a `preexec_fn` that makes the child receive `death_signal` when its parent exits."""
    parent = os.getpid()

    def prepare() -> None:
        if _libc is not None:
            _libc.prctl(PR_SET_PDEATHSIG, death_signal, 0, 0, 0)
            if os.getppid() != parent:  # the parent exited between fork and prctl
                os.kill(os.getpid(), signal.SIGKILL)

    return prepare


def adopt_orphans() -> None:
    """Make this process a subreaper: the new parent of every orphaned descendant."""
    if _libc is not None:
        _libc.prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)


def own_children() -> list[int]:
    """Return the ids of the main thread's children, with adopted ones; without LISTS_CHILDREN, read every process."""
    pid = os.getpid()
    if LISTS_CHILDREN:
        return [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_bytes().split()]
    return _processes(lambda process: process.ppid() == pid)


def processes_marked(name: str, value: str) -> list[int]:
    """Return the ids of our other processes that were started with this environment variable."""
    return _processes(lambda process: process.pid != os.getpid() and process.environ().get(name) == value)


def processes_in(folder: Path, name: str) -> list[int]:
    """Return the ids of processes with this name and working directory; for servers that hide their environment."""
    return _processes(lambda process: process.name() == name and works_in(process.pid, folder))


def _processes(matches: Callable[[psutil.Process], bool]) -> list[int]:
    found = []
    for pid in psutil.pids():
        with suppress(psutil.Error):
            if matches(psutil.Process(pid)):
                found.append(pid)
    return found


def works_in(pid: int, folder: Path) -> bool:
    """Return whether the process is alive and its working directory is the folder."""
    try:
        return psutil.Process(pid).cwd() == str(folder.resolve())
    except psutil.Error:
        return False


def is_hidden(pid: int) -> bool:
    """Return whether the process is alive and the system refuses to tell its working directory."""
    try:
        process = psutil.Process(pid)
        if process.status() != psutil.STATUS_ZOMBIE:
            process.cwd()
    except psutil.Error as error:
        return isinstance(error, psutil.AccessDenied)
    return False


def name_of(pid: int) -> str:
    """Return the name of a process, empty when there is none."""
    try:
        return psutil.Process(pid).name()
    except psutil.Error:
        return ""


def kill(pid: int, number: int = signal.SIGKILL) -> bool:
    """Send a signal to a process; False when there is none."""
    try:
        os.kill(pid, number)
    except ProcessLookupError, PermissionError:
        return False
    return True


def kill_tree(pid: int, number: int) -> None:
    """Send a signal to a process and all its descendants."""
    with suppress(psutil.Error):
        for one in (pid, *(child.pid for child in psutil.Process(pid).children(recursive=True))):
            kill(one, number)


def kill_group(pid: int, number: int = signal.SIGKILL) -> bool:
    """Send a signal to the process group that a child leads; return False when the group is empty."""
    try:
        os.killpg(pid, number)
    except ProcessLookupError, PermissionError:
        return False
    return True
