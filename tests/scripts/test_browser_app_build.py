"""Homes share one build of the browser app, and each run serves its own copy."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from anywhere.launcher.paths import ROOT, Home
from anywhere.launcher.programs import copy_browser_app
from anywhere.launcher.steps import Progress, StepFailed

# Like Vite, it empties dist and names a script after its content.
NPM = '[ "$1" = ci ] || { rm -rf dist; sleep 0.1; mkdir dist; cp index.html dist; touch "dist/$(cat index.html).js"; }'


@pytest.fixture
def build(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str], str | None]:
    """Return the build step of `make run` for the home with a given name, in a small checkout."""
    monkeypatch.syspath_prepend(ROOT / "scripts" / "bootstrap")
    from frontend import build_frontend
    from paths import Paths

    (tmp_path / "frontend").mkdir()
    for name in ("package.json", "package-lock.json", "index.html"):
        (tmp_path / "frontend" / name).write_text("old")
    for name, script in {"node": "echo v26.0.0", "npm": NPM}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    return lambda home: build_frontend(Paths(tmp_path, tmp_path / ".venv", tmp_path / home), Progress("Browser app"))


def test_a_second_home_reuses_the_build(build):
    assert [build("first"), build("second")] == ["built", None]


def test_of_two_homes_that_start_together_one_builds(build):
    with ThreadPoolExecutor() as pool:
        assert set(pool.map(build, ["first", "second"])) == {"built", None}


def test_a_portal_keeps_its_files_through_a_rebuild_until_its_next_start(build, tmp_path):
    home, dist = Home.of(tmp_path / "first"), tmp_path / "frontend" / "dist"
    build("first")
    copy_browser_app(home, dist)
    (tmp_path / "frontend" / "index.html").write_text("new")
    assert build("second") == "built"
    assert {path.name for path in home.browser_app.iterdir()} == {"index.html", "old.js"}
    copy_browser_app(home, dist)
    assert {path.name for path in home.browser_app.iterdir()} == {"index.html", "new.js"}


def test_an_older_node_is_refused_with_the_version_that_is_needed(build, tmp_path):
    (tmp_path / "node").write_text("#!/bin/sh\necho v24.19.0\n")
    with pytest.raises(StepFailed, match="Node.js 26 or newer.*has Node.js 24"):
        build("first")


def test_the_node_that_a_release_put_into_the_home_is_removed(build, tmp_path, monkeypatch):
    home = tmp_path / "first"
    (home / "node/bin").mkdir(parents=True)
    (home / "bin").mkdir()
    (home / "node/pyvenv.cfg").touch()
    (home / "node/bin/node").write_text("#!/bin/sh\necho v24.19.0\n")
    (home / "node/bin/node").chmod(0o755)
    (home / "bin/node").symlink_to(home / "node/bin/node")
    monkeypatch.setenv("PATH", str(home / "bin"), prepend=":")
    assert build("first") == "built"
    assert [path.name for path in home.rglob("*")] == ["bin"]
