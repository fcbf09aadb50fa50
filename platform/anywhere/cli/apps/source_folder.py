"""Packs a folder for a build."""

from __future__ import annotations

import io
import os
import subprocess
import tarfile
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from anywhere.cli.lib import output
from anywhere.cli.lib.errors import REFUSED, CliError

LIMIT_MIB = 10
LEFT_OUT = {".git", ".env", ".env.local", ".venv", "venv", "node_modules", "__pycache__", ".DS_Store"}
TITLE = "The folder cannot be uploaded"


def pack(folder: Path) -> bytes:
    """Return the folder as a .tar.gz archive, without what git ignores and LEFT_OUT. Links stay links."""
    paths, buffer = sorted(_files(folder)), io.BytesIO()
    if not paths:
        raise CliError(TITLE, f"{folder} is not a folder with files.", REFUSED)
    try:
        with tarfile.open(fileobj=buffer, mode="w:gz", compresslevel=6) as archive:
            for path in paths:
                if buffer.tell() <= LIMIT_MIB << 20:
                    archive.add(path, path.relative_to(folder).as_posix(), recursive=False)
    except OSError as error:
        raise CliError(TITLE, f"{error.filename}: {error.strerror}", REFUSED) from None
    if buffer.tell() > LIMIT_MIB << 20:
        largest = max(paths, key=lambda path: path.lstat().st_size)
        detail = f"Packed, it has more than {LIMIT_MIB} MiB; its largest file is {largest}. Deploy it with --git."
        raise CliError(TITLE, detail, REFUSED)
    return buffer.getvalue()


def _files(folder: Path) -> Iterator[Path]:
    ignored = _ignored_by_git(folder)
    for parent, folders, names in os.walk(folder):
        paths = [Path(parent, name) for name in (*folders, *names) if name not in LEFT_OUT]
        kept = [path for path in paths if path not in ignored]
        folders[:] = [path.name for path in kept if path.is_dir()]
        yield from (path for path in kept if path.is_symlink() or path.is_file())


def _ignored_by_git(folder: Path) -> set[Path]:
    command = ["git", "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"]
    with suppress(OSError, subprocess.CalledProcessError):  # no git, or no repository
        listed = subprocess.run(command, cwd=folder, capture_output=True, check=True).stdout
        return {folder / os.fsdecode(name) for name in listed.split(b"\0")}
    if (folder / ".gitignore").exists():
        output.err.print("Warning: .gitignore is not applied, because git finds no repository here.", style="yellow")
    return set(folder.rglob(".env.*"))
