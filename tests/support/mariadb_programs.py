"""Unpacks MariaDB and Galera of Debian 13, and MySQL and socat of conda-forge, into a cache.

Debian's programs start with their own loader and libraries, so they also run on an older release.
"""

from __future__ import annotations

import fcntl
import os
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "anywhere-mariadb-11.8"
BIN, DEBIAN = CACHE / "bin", CACHE / "debian"
GALERA = DEBIAN / "usr/lib/libgalera_smm.so"
SOURCE = "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main\n"
PROGRAMS = "mariadb mariadb-backup mariadb-dump mariadb-tzinfo-to-sql mbstream my_print_defaults resolveip ss".split()


def provide_programs() -> Path:
    """Return the folder that has the servers and their clients."""
    CACHE.parent.mkdir(parents=True, exist_ok=True)
    with Path(f"{CACHE}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (CACHE / "complete").exists():
            shutil.rmtree(CACHE, ignore_errors=True)
            BIN.mkdir(parents=True)
            _unpack_mariadb()
            _link_mariadb()
            _install_mysql()
            (CACHE / "complete").touch()
    return BIN


def _run(*command: str | Path) -> None:
    answer = subprocess.run(command, capture_output=True, text=True, check=False)
    assert answer.returncode == 0, answer.stdout + answer.stderr


def _unpack_mariadb() -> None:
    assert shutil.which("apt-get"), "These tests need apt-get and the package debian-archive-keyring."
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        for name in ("lists/partial", "archives/partial", "none"):
            (folder / name).mkdir(parents=True)
        (folder / "sources.list").write_text(SOURCE)
        (folder / "status").touch()
        places = {
            "Etc::SourceList": "sources.list",
            "Etc::SourceParts": "none",
            "State": "",
            "State::status": "status",
            "Cache": "",
        }
        apt = ["apt-get", "-qy", *(f"-oDir::{name}={folder / place}" for name, place in places.items())]
        _run(*apt, "update", "--error-on=any")
        _run(*apt, "install", "--download-only", "--no-install-recommends", "mariadb-server", "mariadb-backup")
        for package in folder.glob("archives/*.deb"):
            _run("dpkg-deb", "--extract", package, DEBIAN)


def _link_mariadb() -> None:
    """Replace each program where it is, since MariaDB's scripts look beside themselves."""
    (loader,) = DEBIAN.glob("usr/lib/*-linux-gnu/ld-linux-*")
    libraries, base = loader.parent, f"--basedir={DEBIAN}/usr"
    (CACHE / "unwrapped").mkdir()
    for program in (DEBIAN / "usr/sbin/mariadbd", *(DEBIAN / "usr/bin" / name for name in PROGRAMS)):
        unwrapped = shutil.copy(program, CACHE / "unwrapped")
        start = [str(loader), "--library-path", f"{libraries}:{libraries}/systemd", str(unwrapped)]
        plugins = ["env", f"MARIADB_PLUGIN_DIR={libraries}/libmariadb3/plugin"]
        _write_script(program, [*plugins, *start], base if program.name == "mariadbd" else "")
        (BIN / program.name).symlink_to(program)
    _write_script(BIN / "mariadb-install-db", [f"{DEBIAN}/usr/bin/mariadb-install-db"], base)
    for program in list(DEBIAN.glob("usr/bin/*")):
        if program.name.startswith("wsrep_sst_"):
            (BIN / program.name).symlink_to(program)
        elif not (BIN / program.name).exists():
            program.unlink()  # those scripts would prefer it to the machine's, and it may not start


def _write_script(path: Path, command: list[str], last_option: str) -> None:
    path.unlink(missing_ok=True)
    path.write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@" {last_option and shlex.quote(last_option)}\n')
    path.chmod(0o755)


def _install_mysql() -> None:
    installer = shutil.which("micromamba") or shutil.which("conda")
    assert installer, "These tests need micromamba or conda on PATH."
    channel = ("--override-channels", "-c", "conda-forge")
    _run(installer, "create", "-qy", "-p", CACHE / "mysql", *channel, "mysql-server=8.4", "mysql-client=8.4", "socat")
    for name in ("mysqld", "mysql", "mysqldump", "socat"):
        (BIN / name).symlink_to(CACHE / "mysql/bin" / name)
