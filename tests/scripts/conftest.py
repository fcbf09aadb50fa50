"""A small checkout on which the real pytest runs with the project's plugin of suites."""

import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

from scripts.runner import ROOT


@dataclass
class Checkout:
    root: Path

    def git(self, *arguments):
        settings = ("-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgSign=false")
        return subprocess.check_output(["git", *settings, *arguments], cwd=self.root, text=True).strip()

    def commit(self, files):
        """Commit these files and all other changes, and return the commit."""
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
        self.git("add", "--all")
        self.git("commit", "--quiet", "--message=change")
        return self.git("rev-parse", "HEAD")[:8]


@pytest.fixture
def checkout(tmp_path, monkeypatch):
    for name in [name for name in os.environ if name.startswith("PYTEST_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    checkout = Checkout(tmp_path / "checkout")
    (checkout.root / "docs/reference").mkdir(parents=True)
    checkout.git("init", "--quiet")
    plugins = ("tests.support.suites", "pytest_timeout", "pytest_instafail", "xdist.plugin", "no:cacheprovider")
    settings = f"[pytest]\naddopts = -p {' -p '.join(plugins)}\n"
    checkout.commit({"pytest.ini": settings, ".gitignore": "test-results\n__pycache__\n"})
    return checkout
