"""Copies an MLflow model for its server, and checks its digest: verify_model.py SOURCE TARGET [SHA256]

Nothing of the model runs before this. It is checked after the copy, so it cannot change between check and use.
"""

import hashlib
import shutil
import sys
from pathlib import Path

ADDED_BY_DOWNLOAD = "registered_model_meta"


class ModelRefused(Exception):
    """The files are not the expected model."""


def file_digest(file: Path) -> str:
    """Return the SHA-256 of a file."""
    digest = hashlib.sha256()
    with file.open("rb") as stream:
        while block := stream.read(1 << 20):
            digest.update(block)
    return digest.hexdigest()


def folder_digest(folder: Path) -> str:
    """Return the SHA-256 of what `sha256sum` prints for the folder's files, sorted by path."""
    names = sorted(file.relative_to(folder).as_posix() for file in folder.rglob("*") if file.is_file())
    listing = "".join(f"{file_digest(folder / name)}  {name}\n" for name in names)
    return hashlib.sha256(listing.encode()).hexdigest()


def copy_verified(source: Path, target: Path, expected: str = "") -> str:
    """Copy the model and return its digest; raise ModelRefused if another one is expected."""
    if not (source / "MLmodel").is_file():
        raise ModelRefused("there is no file MLmodel. Name the folder that MLflow saved; its address ends with a slash")
    shutil.rmtree(target, ignore_errors=True)  # left by an attempt that failed
    shutil.copytree(source, target)
    (target / ADDED_BY_DOWNLOAD).unlink(missing_ok=True)
    digest = folder_digest(target)
    if expected and digest != expected:
        raise ModelRefused(f"its SHA-256 is {digest}, not {expected}")
    return digest


if __name__ == "__main__":
    try:
        print(f"The model has the SHA-256 {copy_verified(Path(sys.argv[1]), Path(sys.argv[2]), *sys.argv[3:])}.")
    except (ModelRefused, OSError) as error:
        sys.exit(f"Cannot use the model: {error}.")
