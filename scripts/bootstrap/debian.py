"""Programs for the checks from Debian's packages: shellcheck, and a real OCI registry for the long tests."""

import os
import shutil
import tempfile
from pathlib import Path

from anywhere.launcher.steps import Progress, run
from browser import is_offered


def provide_program(name: str, target: str, folder: Path, progress: Progress) -> str | None:
    """Unpack the program that a make target needs into the folder; None when there is one.

    Installing the package would need root, and would start the registry as a service.
    """
    if shutil.which(name) or (folder / name).exists():
        return None
    how = f"Put {name} on PATH, then run this again."
    has_apt = shutil.which("apt-get")
    if has_apt and os.geteuid() == 0:
        run(["apt-get", "-o", "DPkg::Lock::Timeout=300", "update", "-qq"], progress, do=how)
    if not (has_apt and is_offered(name)):
        return f"skipped: `make {target}` needs {name} on PATH"
    with tempfile.TemporaryDirectory() as temporary:
        run(["apt-get", "download", name], progress, do=how, cwd=Path(temporary))
        run(["dpkg-deb", "--extract", *map(str, Path(temporary).glob("*.deb")), temporary], progress, do=how)
        shutil.move(Path(temporary) / "usr/bin" / name, folder / name)
    return "unpacked from the distribution's package"
