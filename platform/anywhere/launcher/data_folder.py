"""The folder of the embedded database: complete inside ANYWHERE_HOME, in use by one run at a time.

Earlier versions kept the data in /var/lib/anywhere, behind a symlink, if `nobody` could not reach the home. That data
is moved into its home; a symlink in a copied home is refused, since its data belongs to the original.
"""

from __future__ import annotations

import errno
import fcntl
import hashlib
import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from anywhere.launcher import errors

LOCK = "lock"


def shared_name(folder: Path) -> str:
    """Return the name that earlier versions gave to a home's data in the shared folder."""
    return hashlib.sha256(str(folder).encode()).hexdigest()[:12]


def move_to_home(
    folder: Path, shared_place: Path, stop_server: Callable[[Path], None], report: Callable[[str], None]
) -> None:
    """Move an earlier version's data from the shared folder to `folder`; raise CannotStart if it is not ours.

    The symlink stays until the copy is complete, so an interrupted move starts over.
    """
    link, part = folder.with_name(f"{folder.name}.link"), folder.with_name(f"{folder.name}.part")
    if link.is_symlink() and not folder.is_symlink() and not folder.exists():
        link.rename(folder)  # the last move was interrupted between its two renames
    if not folder.is_symlink():
        return
    target = folder.resolve()
    if target.parent != shared_place.resolve():
        return  # a person put the data on another disk
    if not (target / "data" / "PG_VERSION").exists():
        raise errors.database_not_copied(folder, target)
    if target.name != shared_name(folder.parent.resolve() / folder.name):
        raise errors.database_shared(folder, target)
    stop_server(target)
    report(f"Moving the database from {target} into {folder.parent}.")
    shutil.rmtree(part, ignore_errors=True)
    copy_tree(target, part)
    folder.rename(link)
    part.rename(folder)
    link.unlink()
    os.sync()
    shutil.rmtree(target, ignore_errors=True)


def move_tree(source: Path, target: Path) -> None:
    """Move a folder with its owners, also to another file system."""
    try:
        source.rename(target)
    except OSError as error:
        if error.errno != errno.EXDEV:
            raise
        copy_tree(source, target)
        shutil.rmtree(source)


def copy_tree(source: Path, target: Path) -> None:
    """Copy a folder with its owners, modes and links, and sync to disk so that the original can be deleted."""

    def copy(one: str, other: str) -> str:
        shutil.copy2(one, other, follow_symlinks=False)
        _keep_owner(Path(one), Path(other))
        return other

    shutil.copytree(source, target, symlinks=True, copy_function=copy)
    for folder, _, _ in os.walk(source):
        _keep_owner(Path(folder), target / Path(folder).relative_to(source))
    os.sync()


def _keep_owner(source: Path, target: Path) -> None:
    seen = source.lstat()
    os.chown(target, seen.st_uid, seen.st_gid, follow_symlinks=False)


@contextmanager
def in_use(folder: Path) -> Iterator[None]:
    """Hold the lock file next to the data, whatever the path to it; raise CannotStart if another run holds it."""
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / LOCK).open("a+") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise errors.database_in_use(folder.resolve()) from None
        yield
