"""Run the `anywhere` command without its startup cost, by forking a process that has already imported it.

Each is a process of its own, with its own environment, files and exit code; only the imports, which take longer than
most commands, are done once a test run.
"""

from __future__ import annotations

import io
import multiprocessing
import os
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from functools import cache
from multiprocessing import forkserver
from unittest.mock import patch

from anywhere.launcher.paths import ROOT

Done = subprocess.CompletedProcess[str]
processes = multiprocessing.get_context("forkserver")


@cache  # once: the patch empties os.environ for a moment, which other threads would see
def _start_server() -> None:
    """Start the process to fork from, which finds the command by PYTHONPATH alone."""
    processes.set_forkserver_preload(["anywhere.cli.__main__", "anywhere.cli.reference"])
    with patch.dict(os.environ, PYTHONPATH=f"{ROOT / 'platform'}{os.pathsep}{ROOT}"):
        forkserver.ensure_running()


def run(arguments: Sequence[str], env: Mapping[str, str], stdin: str, seconds: float) -> Done:
    """Run the command like subprocess.run with captured text output."""
    _start_server()
    with tempfile.TemporaryDirectory() as folder:
        files = [os.path.join(folder, name) for name in ("stdin", "stdout", "stderr")]
        with open(files[0], "w", encoding="utf-8", newline="") as given:
            given.write(stdin)
        child = processes.Process(target=_main, args=(list(arguments), dict(env), files, os.getcwd()))
        child.start()
        child.join(seconds)
        if child.exitcode is None:
            child.kill()
            child.join()
            raise subprocess.TimeoutExpired(["anywhere", *arguments], seconds)
        printed = [open(file, encoding="utf-8").read() if os.path.exists(file) else "" for file in files[1:]]
        return Done(["anywhere", *arguments], child.exitcode, *printed)


def _main(arguments: list[str], env: dict[str, str], files: list[str], folder: str) -> None:
    for number, file in enumerate(files):
        opened = os.open(file, os.O_RDONLY if number == 0 else os.O_WRONLY | os.O_CREAT)
        os.dup2(opened, number)
        os.close(opened)
    sys.stdin, sys.stdout, sys.stderr = (
        io.TextIOWrapper(open(number, mode, closefd=False), encoding="utf-8", line_buffering=number == 2)
        for number, mode in enumerate(("rb", "wb", "wb"))
    )
    os.environ.clear()
    os.environ.update(env)
    os.chdir(folder)
    sys.argv = ["anywhere", *arguments]

    from anywhere.cli.__main__ import main

    try:
        main()
    finally:
        sys.stdout.flush()
