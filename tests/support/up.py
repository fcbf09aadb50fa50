"""`anywhere up` for a person with a home directory of their own, who has never run `anywhere login`."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from anywhere.launcher.paths import ROOT
from tests.support.portal import Portal, free_ports
from tests.support.waiting import wait_for

PERSONAL = ("ANYWHERE_", "XDG_", "KUBECONFIG", "MAKE")
OF_THE_CHECKOUT = ("ANYWHERE_", "DATABASE_URL", "REDIS_URL", "DJANGO_", "PYTHON", "VIRTUAL_ENV")


def clean_environment(**more: str) -> dict[str, str]:
    """Return a user's shell environment: nothing from this checkout, including its Helm."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith(OF_THE_CHECKOUT)}
    path = [folder for folder in os.environ["PATH"].split(os.pathsep) if not folder.startswith(str(ROOT))]
    return {**kept, "PATH": os.pathsep.join(path), **more}


@dataclass
class Newcomer:
    """A person's shell; `program` is their `anywhere`."""

    folder: Path
    program: Sequence[str | Path] = (sys.executable, "-m", "anywhere.cli")
    inherited: dict[str, str] = field(default_factory=lambda: dict(os.environ))
    port: int = field(default_factory=free_ports)

    @property
    def shell(self) -> dict[str, str]:
        """Return their environment."""
        kept = {name: value for name, value in self.inherited.items() if not name.startswith(PERSONAL)}
        return kept | {"XDG_CONFIG_HOME": str(self.folder / "config"), "KUBECONFIG": str(self.folder / "kubeconfig")}

    @contextmanager
    def up(self, *arguments: str, until: str, **environment: str) -> Iterator[Portal]:
        """Yield the portal, with a generated password, once it has printed `until`."""
        given = {"ANYWHERE_ADMIN_PASSWORD": "", "ANYWHERE_ADMIN_EMAIL": "", **environment}
        program = (*self.program, "up", *arguments)
        portal = Portal(self.folder / "data", self.port, given, program=program, shell=self.shell)
        try:
            portal.start()
            wait_for(lambda: until in portal.output or "keeps running" in portal.output, lambda: portal.output, 180)
            assert until in portal.output, portal.output
            yield portal
        finally:
            portal.stop()

    def run(self, *arguments: str, stdin: str = "", code: int = 0, **environment: str) -> str:
        """Run `anywhere` in another terminal; return its standard output, or its errors when `code` is not 0."""
        done = subprocess.run(
            [*self.program, *arguments], env=self.shell | environment, cwd=self.folder, input=stdin,
            capture_output=True, text=True, timeout=900, check=False,
        )  # fmt: skip
        assert done.returncode == code, f"{arguments}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
        return done.stderr if code else done.stdout
