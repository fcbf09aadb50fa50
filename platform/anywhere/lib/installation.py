"""Where this copy of Anywhere is installed: in a checkout, or as a package that includes its data files.

A wheel has the charts, the browser app and the other files that a running portal reads in the folder `files`, at
the same paths as in the repository: `ROOT / "helm-charts"` works in both. Standard library only: this module is also
imported before any package is installed.
"""

from __future__ import annotations

import importlib.util
import os
from collections.abc import Mapping
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[1]
FILES = PACKAGE / "files"
IS_CHECKOUT = not FILES.is_dir()
ROOT = PACKAGE.parents[1] if IS_CHECKOUT else FILES
SOURCES = ("anywhere", "catalog", "services")


def default_home(environment: Mapping[str, str] = os.environ) -> Path:
    """Return the default home: .anywhere in a checkout, else a folder in the user's data directory."""
    if IS_CHECKOUT:
        return ROOT / ".anywhere"
    return Path(environment.get("XDG_DATA_HOME") or Path.home() / ".local" / "share") / "anywhere"


def home_of(environment: Mapping[str, str] = os.environ) -> Path:
    """Return ANYWHERE_HOME; a relative path starts at the checkout, or at the working directory without one."""
    named = environment.get("ANYWHERE_HOME")
    if not named:
        return default_home(environment)
    return (ROOT if IS_CHECKOUT else Path.cwd()) / Path(named).expanduser()


def folder_of(package: str) -> Path:
    """Return the folder of one of our packages."""
    spec = importlib.util.find_spec(package)
    if spec is None or spec.origin is None:
        raise ModuleNotFoundError(f"{package} is not installed")
    return Path(spec.origin).parent


def has_practice() -> bool:
    """Return whether the practice cluster is installed; it is a package of its own."""
    spec = importlib.util.find_spec("practice")
    return spec is not None and spec.origin is not None  # a folder without code, such as one left behind, has no origin


def python_path() -> str:
    """Return PYTHONPATH for a process of ours, empty where the packages are installed."""
    return f"{ROOT / 'platform'}{os.pathsep}{ROOT}" if IS_CHECKOUT else ""
