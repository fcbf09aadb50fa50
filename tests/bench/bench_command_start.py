"""Processor time of a whole `anywhere` command, beside a Typer program of a few lines that does the same.

For `services list` both ask a portal without services, and print what it answers. Bytecode is cached, as after an
installation with pip.
"""

from __future__ import annotations

import resource
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from statistics import median

from tests.bench.result import Result
from tests.support.command_line import CommandLine
from tests.support.portal import running_portal

GOAL, ROUNDS = 0.3, 11
PEER = """
import sys, typer

def services(url: str, token: str = typer.Option(envvar="TOKEN")):
    import httpx2, rich
    rich.print(httpx2.get(url, headers={"Authorization": f"Bearer {token}"}).raise_for_status().json())

typer.run(services)
"""


def measure() -> Iterator[Result]:
    """Yield the median of each command."""
    with running_portal(is_first_start=True) as portal, tempfile.TemporaryDirectory() as folder:
        aw = CommandLine(portal, Path(folder))
        env = {**aw.env, "TOKEN": portal.token(), "PYTHONDONTWRITEBYTECODE": ""}
        url = f"{portal.address}/api/v1/organizations/home/services/"
        for words, of_peer in (("--help", "--help"), ("services list", url)):
            commands = [*aw.program, *words.split()], [sys.executable, "-c", PEER, of_peer]
            pairs = [[_seconds(command, env) for command in commands] for _ in range(1 + ROUNDS)]
            ours, peer = map(median, zip(*pairs[1:], strict=True))
            yield Result(f"anywhere {words}", ours, peer, "CPU s", f"≤ {GOAL:g} CPU s", ours <= GOAL)


def _seconds(command: list[str | Path], env: Mapping[str, str]) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(command, env=env, check=True, capture_output=True, timeout=60)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
