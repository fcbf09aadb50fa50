"""Files that people name on the command line."""

from __future__ import annotations

import codecs
import json
import sys
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Any

from anywhere.cli.lib import errors
from anywhere.lib import helm_yaml, text_files


def exists(name: str) -> bool:
    """Return whether the path exists; False for an invalid path."""
    try:
        return Path(name).expanduser().exists()
    except (OSError, RuntimeError):  # too long, or the home of an unknown user
        return False


def read(name: str, title: str, *, keep_utf8_mark: bool = False) -> str:
    """Return the text of a file, or of standard input for "-"; raise CliError with `title` if it is unreadable."""
    try:
        data = sys.stdin.buffer.read() if name == "-" else Path(name).expanduser().read_bytes()
        mark = "\ufeff" if keep_utf8_mark and data.startswith(codecs.BOM_UTF8) else ""
        return mark + text_files.decode(data)
    except OSError as error:
        raise errors.unreadable(title, name, error.strerror or error) from None
    except text_files.NotText as error:
        raise errors.unreadable(title, "standard input" if name == "-" else name, error) from None


def read_map(name: str, title: str) -> dict[str, Any]:
    """Return the map in a YAML or JSON file; raise CliError with `title` if it has none."""
    text = read(name, title)
    with suppress(ValueError, RecursionError):  # JSON has escapes that YAML lacks
        if isinstance(found := json.loads(text), dict):
            return found
    try:
        return helm_yaml.load_values(text)
    except helm_yaml.BadYaml as error:
        raise errors.unreadable(title, "standard input" if name == "-" else name, error) from None


def read_password() -> str:
    """Return the first line of standard input, whatever its line ending and encoding."""
    return (read("-", "The password cannot be read").splitlines() or [""])[0]


def save(name: str, parts: Iterable[bytes]) -> int:
    """Write a file that only its owner can read, and return its size. It gets its name once it is whole."""
    try:
        path = Path(name).expanduser()
        if path.exists() and not path.is_file():  # a device or a pipe is not to be replaced
            with path.open("wb") as other:
                return sum(map(other.write, parts))
        with NamedTemporaryFile(dir=path.parent, prefix=".anywhere-", delete=False) as file:
            try:
                file.writelines(parts)
                file.flush()
                return Path(file.name).replace(path).stat().st_size
            finally:
                Path(file.name).unlink(missing_ok=True)
    except (OSError, RuntimeError) as error:
        raise errors.CliError(
            "The file cannot be written", f"{name}: {getattr(error, 'strerror', error)}.", errors.USAGE
        ) from None
