"""Locations of the repository, its virtual environment and ANYWHERE_HOME."""

import os
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Paths:
    """The folders that the steps write to."""

    root: Path
    venv: Path
    home: Path

    @property
    def bin(self) -> Path:
        """Return the folder of the tools that the steps put in place (helm, kubectl)."""
        return self.home / "bin"

    @property
    def python(self) -> Path:
        """Return the Python of the virtual environment."""
        return self.venv / "bin" / "python"

    @property
    def frontend(self) -> Path:
        """Return the folder of the browser app."""
        return self.root / "frontend"


def here() -> Paths:
    """Return the paths of this checkout, ANYWHERE_HOME and VENV taken from the environment."""
    home = Path(os.environ.get("ANYWHERE_HOME") or ROOT / ".anywhere")
    venv = Path(os.environ.get("VENV") or ROOT / ".venv")
    return Paths(root=ROOT, venv=absolute(venv), home=absolute(home))


def absolute(path: Path) -> Path:
    """Resolve a relative path against the repository's root."""
    return path if path.is_absolute() else ROOT / path
