"""The memory that the import of a dump file takes, compared with that for a file of a tenth of the size.

It runs the chart's script between two servers of Debian's package postgresql, and needs no cluster.
"""

from __future__ import annotations

import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import psutil

from tests.bench.result import Result
from tests.support.import_sources import PROGRAMS, OutsideServer, outside_server
from tests.support.postgresql_importer import importing

GOAL, SCALE, PATIENCE = 1.1, 33, 600  # a scale of pgbench is 15 MB in the database


def _private_mib(root: psutil.Process) -> float:
    """Return the memory that a process and its descendants share with no other."""
    total = 0
    for process in (root, *root.children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            total += process.memory_full_info().uss
    return total / 2**20


def _peak_mib(source: OutsideServer, target: OutsideServer, scale: int, dump_format: str) -> float:
    with tempfile.TemporaryDirectory() as folder, importing(source, target, Path(folder)) as importer:
        file = Path(folder, "dump")
        fill = [PROGRAMS / "pgbench", "--initialize", "--init-steps=dtGp", f"--scale={scale}", source.uri()]
        dump = [PROGRAMS / "pg_dump", f"--format={dump_format}", f"--file={file}", source.uri()]
        for command in (fill, dump):
            subprocess.run(command, check=True, capture_output=True, timeout=PATIENCE)
        peak, deadline = 0.0, time.monotonic() + PATIENCE
        with importer.start("file", FILE=str(file)) as script:
            root = psutil.Process(script.pid)
            while script.poll() is None and time.monotonic() < deadline:
                peak = max(peak, _private_mib(root))
                time.sleep(0.05)
            output = script.communicate(timeout=1)[0]
        assert script.returncode == 0, output
        assert target.sql("SELECT count(*) FROM pgbench_accounts") == [(scale * 100_000,)]
        return peak


def measure() -> Iterator[Result]:
    """Return the highest memory of the import's processes together, for each format."""
    if not PROGRAMS.exists():
        print("  import_memory: left out, it needs Debian's postgresql", flush=True)
        return
    with outside_server("shop") as source, outside_server("app") as target:
        for dump_format in ("custom", "plain"):
            small, large = (_peak_mib(source, target, scale, dump_format) for scale in (SCALE // 10, SCALE))
            name, note = f"Memory for a {dump_format} dump of 500 MB", "peer: the same with 45 MB"
            yield Result(name, large, small, "MiB", f"ratio ≤ {GOAL}", large / small <= GOAL, note)
