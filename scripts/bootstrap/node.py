"""Node.js and npm, which build and test the browser app."""

import re
import shutil
import subprocess
from pathlib import Path

from anywhere.launcher.steps import StepFailed
from paths import Paths

NEEDED_MAJOR = 26


def require_node(paths: Paths) -> None:
    """Raise StepFailed unless npm and a Node.js that is new enough are on PATH."""
    remove_own_node(paths)
    major = major_of(shutil.which("node"))
    if major < NEEDED_MAJOR or not shutil.which("npm"):
        found = "no Node.js" if not major else f"Node.js {major}" if major < NEEDED_MAJOR else "no npm"
        raise StepFailed(
            f"The browser app is built with Node.js {NEEDED_MAJOR} or newer and npm, and PATH has {found}",
            "Install it (https://nodejs.org/en/download), then run this again.",
        )


def remove_own_node(paths: Paths) -> None:
    """Remove the older Node.js that releases up to 0.4.0 put into ANYWHERE_HOME, which `make` has first on PATH."""
    for link in (paths.bin / name for name in ("node", "npm", "npx")):
        if link.is_symlink() and link.readlink().parts[-3:-1] == ("node", "bin"):
            link.unlink(missing_ok=True)
    if (paths.home / "node" / "pyvenv.cfg").exists():
        shutil.rmtree(paths.home / "node", ignore_errors=True)


def major_of(program: str | None) -> int:
    """Return the major version of a node program, 0 when there is none or it does not answer."""
    if not program or not Path(program).exists():
        return 0
    try:
        answer = subprocess.run([program, "--version"], capture_output=True, text=True, timeout=20, check=False)
    except OSError, subprocess.TimeoutExpired:
        return 0
    match = re.match(r"v(\d+)\.", answer.stdout.strip())
    return int(match.group(1)) if match else 0
