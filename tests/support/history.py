"""The source of earlier versions, from the history of this checkout."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from anywhere.launcher.paths import ROOT


def released_source(commit: str, folder: Path, *paths: str) -> Path:
    """Unpack the source at a commit, or only these paths, and return the folder; skip the test without the commit."""
    archive = subprocess.run(["git", "archive", commit, *paths], cwd=ROOT, capture_output=True, check=False)
    if archive.returncode != 0:
        pytest.skip(f"the history of this checkout does not reach {commit}")
    folder.mkdir(exist_ok=True)
    subprocess.run(["tar", "-x", "-C", str(folder)], input=archive.stdout, check=True)
    return folder
