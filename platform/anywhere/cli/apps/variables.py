"""Variables from options and from .env files, and configuration files. An error names no value, which may be secret."""

from __future__ import annotations

import io
import re
from collections.abc import Iterable
from typing import Annotated

import typer

from anywhere.cli.lib import errors, files
from anywhere.cli.lib.errors import REFUSED, CliError

TITLE = "A variable cannot be read"
_NAME = r"[A-Za-z_][A-Za-z0-9_]*"
_ASSIGNMENT = re.compile(rf"(?s)(?:export +)?({_NAME}) *=(.*)")
ConfigFiles = Annotated[
    list[str] | None,
    typer.Option(
        "--file", metavar="PATH=LOCAL_FILE", help="A text file that the app finds at PATH; 128 KiB in all. Repeatable."
    ),
]


def assignments(texts: Iterable[str], option: str) -> dict[str, str]:
    """Return the variables in texts of the form NAME=VALUE."""
    variables = {}
    for number, text in enumerate(texts, 1):
        if match := _ASSIGNMENT.fullmatch(text):
            variables[match[1]] = match[2]
        elif text and not text.startswith("#"):
            raise CliError(TITLE, f"{option} {number} is not NAME=VALUE.", REFUSED)
    return variables


def read_config_files(texts: Iterable[str]) -> dict[str, str]:
    """Return the texts of the local files in options of the form PATH=LOCAL_FILE, by PATH."""
    title, found = "A configuration file cannot be read", {}
    for number, text in enumerate(texts, 1):
        path, _, local = text.partition("=")
        if not path.startswith("/") or not local:
            example = "with an absolute path in the app, such as /app/src/config.toml=config.toml"
            raise CliError(title, f"--file {number} is not PATH=LOCAL_FILE {example}.", REFUSED)
        if path in found:
            raise CliError(title, f"--file names {path} twice.", REFUSED)
        found[path] = content = files.read(local, title)
        if not content:  # the portal takes an empty secret for none
            raise errors.unreadable(title, local, "It is empty. Give it at least a line break.")
        if "\0" in content:
            raise errors.unreadable(title, local, "It is not text. Put such a file into the image.")
    return found


def read_dotenv(file: str) -> dict[str, str]:
    """Return the variables of a .env file as python-dotenv reads them, without expanding `${NAME}`.

    Its parser is used directly, because `dotenv_values` skips the lines that it cannot read.
    """
    from dotenv.parser import parse_stream  # only this option needs it

    variables = {}
    for entry in parse_stream(io.StringIO(files.read(file, "The secrets cannot be read"), newline=None)):
        if entry.key is not None and entry.value is not None and re.fullmatch(_NAME, entry.key):
            variables[entry.key] = entry.value
        elif entry.error or entry.key is not None:
            text = entry.original.string
            line = entry.original.line + text.removesuffix(text.lstrip()).count("\n")
            raise CliError(TITLE, f"{file}: line {line} is not NAME=VALUE, or a quote on it is not closed.", REFUSED)
    return variables
