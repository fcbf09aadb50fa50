"""Variables from options and from .env files. An error names no value, which may be secret."""

from __future__ import annotations

import io
import re
from collections.abc import Iterable

from anywhere.cli.lib import files
from anywhere.cli.lib.errors import REFUSED, CliError

TITLE = "A variable cannot be read"
_NAME = r"[A-Za-z_][A-Za-z0-9_]*"
_ASSIGNMENT = re.compile(rf"(?s)(?:export +)?({_NAME}) *=(.*)")


def assignments(texts: Iterable[str], option: str) -> dict[str, str]:
    """Return the variables in texts of the form NAME=VALUE."""
    variables = {}
    for number, text in enumerate(texts, 1):
        if match := _ASSIGNMENT.fullmatch(text):
            variables[match[1]] = match[2]
        elif text and not text.startswith("#"):
            raise CliError(TITLE, f"{option} {number} is not NAME=VALUE.", REFUSED)
    return variables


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
