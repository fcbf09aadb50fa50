"""The browser app: its packages from the lock file, and its build when the sources have changed."""

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from anywhere.launcher.steps import Progress, hash_of_files, run, stamp_is, write_stamp
from node import require_node
from paths import Paths

LEFT_OUT = {"node_modules", "dist", "coverage", ".tanstack", ".vite"}


def build_frontend(paths: Paths, progress: Progress) -> str | None:
    """Build frontend/dist; None when the build is up to date."""
    if not (paths.frontend / "package.json").exists():
        return "frontend/ has no package.json, so there is no browser app to build; the API works without it"
    with locked(paths.frontend):  # of two homes that start together, one builds
        return build_if_changed(paths, progress)


@contextmanager
def locked(folder: Path) -> Iterator[None]:
    """Wait for the lock of a folder, and hold it."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        with suppress(OSError):  # a network file system may not lock folders
            fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def build_if_changed(paths: Paths, progress: Progress) -> str | None:
    """Build frontend/dist; None when it was built from these sources, for whichever home."""
    wanted = hash_of_files(paths.root, sources_of(paths.frontend))
    stamp = paths.frontend / "dist" / ".anywhere-sources"  # every build empties the folder, also one started by hand
    if stamp_is(stamp, wanted) and (paths.frontend / "dist" / "index.html").exists():
        return None
    require_node(paths)
    install_node_packages(paths, progress)
    progress.show("building")
    run(
        ["npm", "run", "build"],
        progress,
        cwd=paths.frontend,
        env={"CI": "1"},
        do="Fix the error above, then run this again. To repeat only the build: (cd frontend && npm run build)",
        describe=lambda line: "building",
    )
    write_stamp(stamp, wanted)
    return "built"


def install_node_packages(paths: Paths, progress: Progress) -> str | None:
    """Install the packages of the lock file; None when exactly these are installed."""
    lock = paths.frontend / "package-lock.json"
    wanted = hash_of_files(paths.root, [lock, paths.frontend / "package.json"])
    stamp = paths.frontend / "node_modules" / ".anywhere-lock"
    if stamp_is(stamp, wanted):
        return None
    progress.show("npm ci")
    run(
        ["npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts"],
        progress,
        cwd=paths.frontend,
        env={"CI": "1"},
        do="Check the network (npm needs its registry), then run this again.",
        describe=lambda line: "npm ci",
    )
    write_stamp(stamp, wanted)
    return "installed"


def sources_of(folder: Path) -> Iterator[Path]:
    """Yield the files that a build depends on."""
    for base, folders, files in os.walk(folder):
        folders[:] = sorted(name for name in folders if name not in LEFT_OUT)
        for name in files:
            if not name.endswith(".tsbuildinfo"):
                yield Path(base) / name
