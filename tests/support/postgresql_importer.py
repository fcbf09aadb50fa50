"""Runs the verbs of PostgreSQL's import between two servers outside of any cluster."""

from __future__ import annotations

import os
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from anywhere.launcher.paths import ROOT
from services.imports import rules
from tests.support.import_sources import PASSWORD, PROGRAMS, OutsideServer


@dataclass
class Importer:
    source: OutsideServer
    target: OutsideServer
    folder: Path

    def start(self, verb, **variables):
        login = rules.source_of(self.source.uri(), ["postgres"]) if "FILE" not in variables else {}
        environment = {
            **{f"SOURCE_{part.upper()}": text for part, text in login.items()}, "PATH": f"{PROGRAMS}:/usr/bin:/bin",
            "HOST": self.target.host, "PGPORT": str(self.target.port), "APP_USER": "app", "APP_DATABASE": "app",
            "AUTH_FOLDER": str(self.folder), "TMPDIR": str(self.folder), "IMPORT_ID": "0a", "FOLLOWS": "yes",
            "REPLACE": "no", "DISK_BYTES": "5000000000", **variables,
        }  # fmt: skip
        command, pipes = ["bash", ROOT / "helm-charts/postgresql/import/import.sh", verb], subprocess.PIPE
        return subprocess.Popen(
            command, env=environment, stdout=pipes, stderr=subprocess.STDOUT, text=True, start_new_session=True
        )

    def __call__(self, verb, code=0, **variables):
        with self.start(verb, **variables) as process:
            output = process.communicate(timeout=60)[0]
        assert (process.returncode, "secret" in output) == (code, False), output
        return output

    def kill(self, verb, when):
        with self.start(verb) as process:
            assert any(when in line for line in process.stdout)
            os.killpg(process.pid, signal.SIGKILL)


@contextmanager
def importing(source: OutsideServer, target: OutsideServer, folder: Path) -> Iterator[Importer]:
    """Yield an import between empty databases, and cancel it afterwards."""
    for name in ("password", "admin-password"):
        (folder / name).write_text(PASSWORD)
    source.reset()
    target.reset()
    yield (importer := Importer(source, target, folder))
    importer("cancel")
    target.sql("ALTER ROLE postgres IN DATABASE postgres RESET ALL", "postgres")
