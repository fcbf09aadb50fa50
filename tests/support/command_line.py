"""The `anywhere` command as a person runs it: a process of its own, signed in to one portal."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from anywhere.launcher.paths import ROOT
from tests.support import forked
from tests.support.portal import EMAIL, PASSWORD, Portal
from tests.support.waiting import wait_for


class CommandLine:
    """The `anywhere` command, signed in to one portal; `program` is an installed one, instead of this checkout's."""

    def __init__(
        self, portal: Portal, folder: Path, program: Path | None = None, email: str = EMAIL, password: str = PASSWORD
    ) -> None:
        self.portal = portal
        self.is_installed = program is not None
        self.program = [program] if program else [sys.executable, "-m", "anywhere.cli"]
        self.env = {
            **os.environ,
            "ANYWHERE_CONFIG": str(folder / "cli.json"),
            "PYTHONPATH": "" if program else f"{ROOT / 'platform'}:{ROOT}",
        }
        self.run("login", "--server", portal.address, "--email", email, "--password-stdin", stdin=password)

    def run(self, *arguments: str, stdin: str = "", code: int | None = 0, seconds: float = 240) -> str:
        """Return what the command printed to standard output; its exit code must be `code` (None: any)."""
        if self.is_installed:
            done = subprocess.run(  # noqa: PLW1510
                [*self.program, *arguments], env=self.env, input=stdin, capture_output=True, text=True, timeout=seconds
            )
        else:
            done = forked.run(arguments, self.env, stdin, seconds)
        message = (
            f"anywhere {' '.join(arguments)} ended with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
        )
        assert code is None or done.returncode == code, message
        return done.stdout

    def shell(self, commands: str, folder: Path, seconds: float = 1200) -> str:
        """Return what commands of the manual printed in Bash; each must succeed."""
        env = {**self.env, "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
        done = subprocess.run(
            ["bash", "-ec", commands], cwd=folder, env=env, capture_output=True, text=True, timeout=seconds, check=False
        )
        assert done.returncode == 0, commands + done.stdout[-2000:] + done.stderr[-3000:]
        return done.stdout

    def json(self, *arguments: str, **options: Any) -> Any:
        """Return the JSON the command printed."""
        return json.loads(self.run(*arguments, "--json", **options))

    def wait_for(self, condition: Callable[[], Any], seconds: float = 60, what: str = "the condition") -> Any:
        """Return the first true result of the condition; the default limit suits an operation of a whole portal."""
        return wait_for(condition, what, seconds)

    def health(self, name: str) -> dict[str, Any]:
        """Return the health of a service."""
        health: dict[str, Any] = self.json("services", "show", name)["health"]
        return health
