"""Chromium for the browser tests."""

import os
import shutil
import subprocess

from anywhere.launcher.steps import Progress, StepFailed, run

SHELL = "chromium-headless-shell"  # the same engine without windows: a quarter of the processor time for a new page
NAMES = (SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
HOW = "Install Chromium (Debian, Ubuntu: apt-get install chromium; Fedora: dnf install chromium), then run this again."


def provide_chromium(progress: Progress) -> str | None:
    """Install Chromium from Debian's packages if permitted; None when the best available build is on PATH."""
    found = next(filter(shutil.which, NAMES), None)
    may_install = os.geteuid() == 0 and shutil.which("apt-get")
    if found == SHELL or (found and not (may_install and is_offered(SHELL))):
        return None
    if not may_install:
        raise StepFailed("the browser tests need Chromium, and none is on PATH", HOW)
    environment = {"DEBIAN_FRONTEND": "noninteractive"}
    progress.show("apt-get update")
    wait = ["-o", "DPkg::Lock::Timeout=300"]  # another program may be installing packages
    run(["apt-get", *wait, "update", "-qq"], progress, do=HOW, env=environment)
    package = SHELL if is_offered(SHELL) else "chromium"
    run(
        ["apt-get", *wait, "install", "-y", "-q", "--no-install-recommends", package, "fonts-dejavu-core"],
        progress,
        do=HOW,
        env=environment,
    )
    return "installed from the distribution's packages"


def is_offered(package: str) -> bool:
    """Return whether the distribution has a package."""
    return bool(subprocess.run(["apt-cache", "show", package], capture_output=True, check=False).stdout)
