"""The virtual environment and the Python packages in it, pinned with hashes."""

import ast
import hashlib
import os
import re
import sys
from contextlib import suppress
from pathlib import Path

from anywhere.launcher.steps import Progress, StepFailed, run, stamp_is, write_stamp
from paths import Paths

VERSION = f"python{sys.version_info.major}.{sys.version_info.minor}"
INSTALL_AGAIN = "Check the network (pip needs a package index, PIP_INDEX_URL names another), then run this again."
OTHER_PYTHON = "If a package has no wheel for this Python, put python3.14 on PATH (uv python install 3.14)."
# The files list every package, so there is nothing to resolve. Python compiles a module when it is first imported:
# compiling all of them takes longer than the rest of the installation, and most are never imported.
INSTALL = ("install", "--require-hashes", "--no-deps", "--no-compile")
PIP_OPTIONS = ("--no-input", "--progress-bar", "off", "--disable-pip-version-check", "--no-warn-script-location")
# pip's settings with uv's variable for each, if one is needed. With any other setting, pip installs.
UV_VARIABLES = {
    "index-url": "UV_DEFAULT_INDEX", "find-links": "UV_FIND_LINKS", "cert": "SSL_CERT_FILE",
    "timeout": "UV_HTTP_TIMEOUT", "default-timeout": "UV_HTTP_TIMEOUT", "disable-pip-version-check": "",
}  # fmt: skip


def make_environment(paths: Paths, progress: Progress) -> str | None:
    """Make the virtual environment, with uv if it can be had; None when it is there, for this version of Python."""
    if works(paths.python) and (paths.venv / "lib" / VERSION).is_dir():
        return None
    progress.show("creating it")
    run(
        [sys.executable, "-m", "venv", "--clear", paths.venv],
        progress,
        do="Install Python's venv module (Debian: apt-get install python3-venv), then run this again.",
    )
    with suppress(StepFailed):  # pip does the same work without it
        pip = [str(paths.python), "-m", "pip", *INSTALL, *PIP_OPTIONS, "--only-binary=:all:", "--retries=0"]
        run([*pip, "-r", paths.root / "requirements" / "uv.txt"], progress, do="", describe=lambda line: "fetching uv")
    return f"Python {sys.version.split()[0]} in {paths.venv.name}"


def works(python: Path) -> bool:
    """Return whether the virtual environment's Python still resolves to an installed interpreter."""
    try:
        return python.resolve(strict=True).is_file() and (python.parent / "pip").exists()
    except OSError:
        return False


def install_packages(paths: Paths, files: list[str], stamp: str, progress: Progress) -> str | None:
    """Install the requirement files; None when exactly these are installed already."""
    requirements = [paths.root / "requirements" / name for name in files]
    digest = hashlib.sha256()
    for path in requirements:
        digest.update(path.read_bytes())
    # The stamp is stored in the environment, so a new environment starts without it.
    stamp_file = paths.venv / f".installed-{stamp}"
    write_paths(paths)
    if stamp_is(stamp_file, digest.hexdigest()):
        return None
    total = sum(line[:1].isalnum() and "==" in line for path in requirements for line in path.open())
    install(paths, requirements, progress)
    write_stamp(stamp_file, digest.hexdigest())
    return f"{total} packages"


def install(paths: Paths, requirements: list[Path], progress: Progress) -> None:
    """Install requirement files: with uv, which is five times as fast, or else with pip."""
    do = INSTALL_AGAIN if VERSION == "python3.14" else f"{OTHER_PYTHON} Otherwise: {INSTALL_AGAIN}"
    arguments = [*INSTALL, *(part for path in requirements for part in ("-r", path))]
    uv = paths.venv / "bin" / "uv"
    with suppress(StepFailed):  # pip tries next, and it is pip's error that a person reads
        if uv.exists() and (variables := uv_variables(paths.python, progress)) is not None:
            run([uv, "--no-config", "pip", *arguments, "--python", paths.python], progress, do=do, env=variables)
            return
    run([paths.python, "-m", "pip", *arguments, *PIP_OPTIONS], progress, do=do)


def uv_variables(python: Path, progress: Progress) -> dict[str, str] | None:
    """Return pip's configuration as uv's environment variables; None when uv cannot follow all of it."""
    listed = run([python, "-m", "pip", "config", "list"], progress, do="", describe=lambda line: None)
    variables = {}
    for section in ("global", "install", ":env:"):  # a later one wins
        for name, value in re.findall(rf"^{section}\.([^=]+)=(.*)$", listed, re.MULTILINE):
            if name not in UV_VARIABLES:
                return None
            if UV_VARIABLES[name]:
                text = ast.literal_eval(value)
                variables[UV_VARIABLES[name]] = ",".join(text.split()) if name == "find-links" else text
    return variables


def write_paths(paths: Paths) -> None:
    """Put both source roots on the environment's path, and the `anywhere` command into its bin."""
    folders = [path for path in (paths.venv / "lib").glob("python3*/site-packages")]
    if not folders:
        raise StepFailed(f"{paths.venv} has no site-packages for {VERSION}", f"Remove {paths.venv}, then run again.")
    text = f"{paths.root / 'platform'}\n{paths.root}\n"
    for folder in folders:
        target = folder / "anywhere-sources.pth"
        if not target.exists() or target.read_text() != text:
            target.write_text(text)
    command = paths.venv / "bin" / "anywhere"
    script = f"#!{paths.python}\nimport sys\n\nfrom anywhere.cli.__main__ import main\n\nsys.exit(main())\n"
    if not command.exists() or command.read_text() != script:
        command.write_text(script)
        os.chmod(command, 0o755)
