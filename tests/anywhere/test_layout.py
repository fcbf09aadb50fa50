"""The folder `platform` is a source root and hides nothing."""

from __future__ import annotations

import platform
import re
import subprocess
import tomllib

import pytest
from django.conf import settings


def test_the_source_root_is_no_package_and_python_s_own_module_is_found():
    assert not (settings.ROOT / "platform" / "__init__.py").exists()
    assert platform.system()


def test_the_client_alone_needs_what_the_portal_brings():
    client = tomllib.loads((settings.ROOT / "platform" / "pyproject.toml").read_text())["project"]["dependencies"]
    assert set(client) < set((settings.ROOT / "requirements" / "run.in").read_text().split())


def test_the_image_installs_opentelemetry_in_the_versions_that_are_tested():
    def pins(*names: str) -> set[str]:
        text = "".join((settings.ROOT / "requirements" / name).read_text() for name in names)
        return set(re.findall(r"^(\S+==\S+).* \\\n +--hash=", text, re.MULTILINE))

    dockerfile = (settings.ROOT / "Dockerfile").read_text()
    installed = pins(*re.findall(r"venv/bin/pip install --require-hashes .*-r requirements/(\S+)", dockerfile))
    extra = tomllib.loads((settings.ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]["otel"]
    assert set(extra) <= installed <= pins("run.txt", "test.txt")


def test_nothing_that_git_ignores_is_kept_in_it():
    """A run leaves the work tree as it was cloned."""
    listing = ["git", "-C", str(settings.ROOT), "ls-files", "--cached", "--ignored", "--exclude-standard"]
    listed = subprocess.run(listing, capture_output=True, text=True, check=False)
    if "not a git repository" in listed.stderr:
        pytest.skip("this is no clone")
    assert listed.stderr == ""
    assert listed.stdout.splitlines() == []
