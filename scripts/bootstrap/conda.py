"""Programs for the release test that Debian does not package, from conda-forge."""

import shutil
import subprocess

from anywhere.launcher.steps import Progress, run
from paths import Paths

PACKAGES = {  # by program
    "traefik": "traefik", "gitea": "gitea", "crane": "crane", "java": "openjdk", "go": "go",
    "python3.13": "python=3.13",  # that of the model server's image; KServe runs on no later one
}  # fmt: skip


def is_on_path(name: str) -> bool:
    """Return whether PATH has a program. pyenv has a shim for each Python, also for those that it would not run."""
    if not (found := shutil.which(name)) or not name.startswith("python"):
        return bool(found)
    return subprocess.run([found, "--version"], capture_output=True, check=False).returncode == 0


def provide_programs(paths: Paths, progress: Progress) -> str | None:
    """Link the programs that are not on PATH into the folder of tools; None when all are there."""
    missing = [name for name in PACKAGES if not is_on_path(name) and not (paths.bin / name).exists()]
    if not missing:
        return None
    installer = shutil.which("micromamba") or shutil.which("conda")
    if not installer:
        return f"skipped: some tests fail without {', '.join(missing)}; put these or micromamba on PATH"
    paths.bin.mkdir(parents=True, exist_ok=True)
    for name in missing:
        prefix = paths.home / "programs" / name
        command = [installer, "create", "-qy", "-p", str(prefix), "--override-channels", "-c", "conda-forge"]
        run([*command, PACKAGES[name]], progress, do=f"Put {name} on PATH, then run this again.")
        (paths.bin / name).unlink(missing_ok=True)
        (paths.bin / name).symlink_to(prefix / "bin" / name)
    return ", ".join(missing)
