"""Puts this image's Python and the pinned Patroni into a folder, from which they run in the image of PostgreSQL.

install.py FOLDER INDEX. The packages come from /wheels if the image has that folder, else from the index.
"""

import hashlib
import os
import platform
import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path
from urllib.parse import urlsplit

REQUIREMENTS = Path(__file__).with_name("requirements.txt")
UNUSED = ("site-packages", "test", "idlelib", "tkinter", "_tkinter*", "ensurepip", "config-3*", "__pycache__")


def fetch(target: Path, index: str) -> None:
    """Install the packages, each checked against its digest."""
    source = ["--index-url", index]
    if Path("/wheels").is_dir():
        source = ["--no-index", "--find-links", "/wheels"]
    elif index.startswith("http:"):
        source += ["--trusted-host", urlsplit(index).netloc]
    options = "--no-deps --only-binary :all: --require-hashes --no-compile --no-cache-dir --retries 2 --timeout 15"
    pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "install", "--quiet", *options.split()]
    if subprocess.run([*pip, *source, "--target", target, "-r", REQUIREMENTS], check=False).returncode:
        sys.exit(f"Patroni could not be fetched from {index}. Set patroni.index to a mirror of PyPI, or patroni.image.")


def copy_python(folder: Path) -> None:
    """Copy the interpreter with its shared libraries and their loader: the other image may have another C library."""
    library, interpreter = Path(sysconfig.get_path("stdlib")), Path(sys.executable).resolve()
    shutil.copytree(
        library, folder / "lib" / library.name, ignore=shutil.ignore_patterns(*UNUSED), ignore_dangling_symlinks=True
    )
    linked = subprocess.run(["ldd", interpreter, *folder.rglob("*.so")], capture_output=True, text=True, check=False)
    for path in set(re.findall(r"(/\S+) \(0x", linked.stdout)):
        if not Path(path).is_relative_to(folder):
            shutil.copy(path, folder / "lib")
    loader = next((folder / "lib").glob("ld-linux*"))
    (folder / "bin").mkdir()
    shutil.copy(interpreter, folder / "bin/interpreter")
    launcher = folder / "bin/python"
    launcher.write_text(
        f"#!/bin/sh\nexport PYTHONPATH={folder}/packages:{REQUIREMENTS.parent}\n"
        f'exec {loader} --library-path {folder}/lib --argv0 {launcher} {folder}/bin/interpreter "$@"\n'
    )
    launcher.chmod(0o755)


def install(folder: Path, index: str) -> None:
    """Fill the folder, unless it has these very versions: a restart needs no network."""
    inputs = REQUIREMENTS.read_bytes() + Path(__file__).read_bytes() + platform.machine().encode()
    stamp = folder / f"installed-{hashlib.sha256(inputs).hexdigest()[:16]}"
    if stamp.exists():
        return
    shutil.rmtree(folder, ignore_errors=True)
    fetch(folder / "packages", index)
    copy_python(folder)
    subprocess.run(["sync", "--file-system", os.fspath(folder)], check=True)
    stamp.touch()


if __name__ == "__main__":
    install(Path(sys.argv[1]), sys.argv[2])
