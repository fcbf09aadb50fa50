"""A real OCI registry for the long tests."""

import os
import shutil
import tempfile
from pathlib import Path

from anywhere.launcher.steps import Progress, run
from browser import is_offered

NAME = "docker-registry"
HOW = f"Put the registry of the Distribution project on PATH as {NAME}, then run this again."


def provide_registry(folder: Path, progress: Progress) -> str | None:
    """Unpack Debian's package into the folder, as installing it would start a service; None when there is one."""
    if shutil.which(NAME) or (folder / NAME).exists():
        return None
    has_apt = shutil.which("apt-get")
    if has_apt and os.geteuid() == 0:
        run(["apt-get", "-o", "DPkg::Lock::Timeout=300", "update", "-qq"], progress, do=HOW)
    if not (has_apt and is_offered(NAME)):
        return f"skipped: only `make long-test` needs {NAME} on PATH"
    with tempfile.TemporaryDirectory() as temporary:
        run(["apt-get", "download", NAME], progress, do=HOW, cwd=Path(temporary))
        run(["dpkg-deb", "--extract", *map(str, Path(temporary).glob("*.deb")), temporary], progress, do=HOW)
        shutil.move(Path(temporary) / "usr/bin" / NAME, folder / NAME)
    return "unpacked from the distribution's package"
