"""Programs for the release test that Debian does not package, from conda-forge."""

import shutil

from anywhere.launcher.steps import Progress, run
from paths import Paths

PACKAGES = {"traefik": "traefik", "gitea": "gitea", "crane": "crane", "java": "openjdk", "go": "go"}  # by program


def provide_programs(paths: Paths, progress: Progress) -> str | None:
    """Link the programs that are not on PATH into the folder of tools; None when all are there."""
    missing = [name for name in PACKAGES if not shutil.which(name) and not (paths.bin / name).exists()]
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
