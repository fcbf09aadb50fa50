"""Collects the files of a set, and the secrets that they refer to."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from anywhere.cli.lib import errors, files
from anywhere.lib import helm_yaml

TITLE = "The files cannot be read"
OWN_VARIABLES = ("ANYWHERE_TOKEN", "ANYWHERE_ID_TOKEN", "ACTIONS_ID_TOKEN_REQUEST_TOKEN")


def read(names: Sequence[str]) -> list[dict[str, str]]:
    """Return {name, text} of the named files and of the YAML files below the named folders, each once."""
    seen: set[str] = set()
    found = []
    for name in (file for given in names for file in _files(os.path.expanduser(given), seen)):
        text = files.read(name, TITLE)
        if "\0" in text:
            line = text.count("\n", 0, text.index("\0")) + 1
            raise errors.unreadable(TITLE, name, f"Line {line} has a NUL character.")
        shown = os.fsencode(Path(name).as_posix()).decode(errors="replace")
        found.append({"name": "standard input" if name == "-" else shown[-500:], "text": text})
    if not found:
        raise errors.unreadable(TITLE, ", ".join(names), "It has no .yaml or .yml file.")
    return found


def _files(name: str, seen: set[str]) -> Iterator[str]:
    """Yield the file, or those of the folder. What cannot be read is an error: its services would be pruned."""
    if (real := os.path.realpath(name)) in seen:
        return
    seen.add(real)
    if name == "-" or not os.path.isdir(name):
        yield name
        return
    try:
        for path in sorted(Path(name).iterdir()):
            if not path.name.startswith(".") and (path.suffix.lower() in (".yaml", ".yml") or not path.is_file()):
                yield from _files(str(path), seen)
    except OSError as error:
        raise errors.unreadable(TITLE, name, error.strerror or error) from None


def secrets_of(sources: Sequence[Mapping[str, str]], variables: Mapping[str, str]) -> dict[str, str]:
    """Return the variables that the files name; the portal reports those that are missing, with their lines."""
    secrets = {}
    for source in (source for source in sources if "$env" in source["text"]):
        with suppress(helm_yaml.BadYaml):
            for name in _variables(list(helm_yaml.load_all(source["text"].replace("\n\ufeff", "\n")))):
                if name.upper() in OWN_VARIABLES:
                    raise errors.unreadable(TITLE, source["name"], f"{name} signs you in, and is given to no service.")
                secrets[name] = variables.get(name, "")
                if secrets[name].encode(errors="replace").decode() != secrets[name]:
                    raise errors.unreadable(TITLE, source["name"], f"The variable {name} is not UTF-8.")
    return secrets


def _variables(node: Any) -> Iterator[str]:
    if isinstance(node, dict) and isinstance(node.get("$env"), str):
        yield node["$env"]
    elif isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from _variables(child)
