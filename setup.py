"""Adds the portal's runtime data files to the wheel: charts, the manual, the browser app, the pinned Helm.

They go into anywhere/files at the same paths as in the repository; anywhere.lib.installation finds them there.
ANYWHERE_PRACTICE=0 leaves the package of the practice cluster out.
"""

from __future__ import annotations

import shutil
import sys
from pathlib import Path

from setuptools import setup
from setuptools.command.bdist_wheel import bdist_wheel
from setuptools.command.build_py import build_py

ROOT = Path(__file__).resolve().parent
COPIED = ("helm-charts", "docs", "frontend/dist", "requirements/helm.txt")
sys.path[:0] = [str(ROOT / "scripts" / "bootstrap"), str(ROOT / "platform")]


class BuildWithFiles(build_py):
    """Builds the browser app where it is not up to date, by the same step as `make run`, and copies the files."""

    packages: list[str]

    def finalize_options(self) -> None:
        """Choose the packages."""
        from anywhere.lib import env

        super().finalize_options()
        if not env.flag("ANYWHERE_PRACTICE", True):
            self.packages = [name for name in self.packages if name.partition(".")[0] != "practice"]

    def run(self) -> None:
        """Copy the code, then the files."""
        if self.editable_mode:
            super().run()
            return
        shutil.rmtree(self.build_lib, ignore_errors=True)  # drop stale modules of an earlier build
        super().run()
        build_browser_app()
        target = Path(self.build_lib) / "anywhere" / "files"
        shutil.rmtree(target, ignore_errors=True)
        for name in COPIED:
            source = ROOT / name
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copytree(source, target / name) if source.is_dir() else shutil.copy2(source, target / name)


class WheelForPlatforms(bdist_wheel):
    """Tags the wheel so that pip refuses it where the dependencies cannot be installed."""

    def get_tag(self) -> tuple[str, str, str]:
        """Return the tags of Python, the ABI and the platforms."""
        from platforms import TAGS

        return "py3", "none", ".".join(TAGS)


def check_platform() -> None:
    """Raise SystemExit where the portal cannot be installed."""
    import platforms

    platforms.check()


def build_browser_app() -> None:
    """Build frontend/dist; SystemExit with what to do when that fails."""
    from functools import partial

    from anywhere.launcher.steps import Step, run_steps
    from frontend import build_frontend
    from paths import Paths

    paths = Paths(root=ROOT, venv=ROOT / ".venv", home=ROOT / ".anywhere")
    if run_steps([Step("Browser app", partial(build_frontend, paths))]):
        raise SystemExit("The browser app could not be built.")


check_platform()
setup(cmdclass={"build_py": BuildWithFiles, "bdist_wheel": WheelForPlatforms})
