"""The layout of ANYWHERE_HOME, where a run stores everything."""

from __future__ import annotations

import json
import os
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from anywhere.launcher import errors
from anywhere.lib.installation import ROOT

REPLACEABLE = {"state.json": "If you have no backup, delete the file: it only records ports and what was prepared."}


@dataclass(frozen=True)
class Home:
    """The paths in ANYWHERE_HOME; `of` makes the folders `logs` and `run` private to their owner."""

    path: Path

    @classmethod
    def of(cls, path: Path) -> Home:
        """Return the home at this path, creating it if necessary."""
        home = cls(path if path.is_absolute() else ROOT / path)
        for folder in (home.path, home.logs, home.run, home.path / "static"):
            folder.mkdir(parents=True, exist_ok=True)
        for folder in (home.logs, home.run):
            folder.chmod(0o700)
        return home

    @property
    def bin(self) -> Path:
        """Return the folder of bundled tools."""
        return self.path / "bin"

    @property
    def logs(self) -> Path:
        """Return the folder of the processes' logs."""
        return self.path / "logs"

    @property
    def run(self) -> Path:
        """Return the folder for runtime files: locks, sockets, Helm's private directories."""
        return self.path / "run"

    @property
    def browser_app(self) -> Path:
        """Return the folder of the copy of the browser app that this run serves."""
        return self.run / "browser-app"

    @property
    def postgres(self) -> Path:
        """Return the folder of the embedded PostgreSQL."""
        return self.path / "postgres"

    @property
    def valkey(self) -> Path:
        """Return the folder of the embedded Valkey."""
        return self.path / "valkey"

    @property
    def admin_password(self) -> Path:
        """Return the file that keeps the first administrator's generated password."""
        return self.path / "admin-password"

    def read_json(self, name: str) -> dict[str, Any]:
        """Return the content of a state file, empty when there is none; CannotStart when it cannot be read."""
        path = self.path / name
        try:
            content = json.loads(path.read_text(encoding="utf-8"))
        except FileNotFoundError:
            return {}
        except ValueError:
            content = None
        if not isinstance(content, dict):
            raise errors.damaged_file(path, REPLACEABLE.get(name, ""))
        return content

    def write_json(self, name: str, content: dict[str, Any]) -> None:
        """Replace a state file, readable by its owner alone."""
        write_private(self.path / name, json.dumps(content, indent=2) + "\n")


def write_private(path: Path, text: str) -> None:
    """Replace a file atomically; it has mode 0600 from its creation."""
    part = path.with_name(f".{path.name}.{os.getpid()}.part")
    part.unlink(missing_ok=True)
    descriptor = os.open(part, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        file.write(text)
    part.replace(path)
