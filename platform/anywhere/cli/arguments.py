"""Rearranges a command line where it allows more than the parser does."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice

ANY = "any"  # the value of `--forward` without a port


def split_arguments(arguments: Sequence[str]) -> tuple[list[str], list[str]]:
    """Split a command line into our arguments (`--forward` may have no value) and the client's, from --exec on.

    What follows `run … --` is the app's command.
    """
    given: list[str] = list(arguments)
    rest: list[str] = []
    if "--" in given and "run" in given[: given.index("--")] and "--exec" not in given[: given.index("--")]:
        return given[: given.index("--")], given[given.index("--") :]
    if "connect" not in given:
        return given, rest
    if "--exec" in given[given.index("connect") :]:
        place = given.index("--exec", given.index("connect"))
        client = given[place + 1 :]
        given, rest = given[:place], ["--exec", "--", *(client[1:] if client[:1] == ["--"] else client)]
    if "--forward" in given:
        place = given.index("--forward")
        has_port = given[place + 1 : place + 2] and given[place + 1].isdigit()
        given[place : place + 1 + bool(has_port)] = [f"--forward={given[place + 1] if has_port else ANY}"]
    return given, rest


def global_options_first(words: list[str]) -> list[str]:
    """Return the words with --org and --server before the command; `login` has a --server of its own."""
    first: list[str] = []
    rest: list[str] = []
    remaining = iter(words)
    for word in remaining:
        if word == "--":
            rest += [word, *remaining]
        elif word.partition("=")[0] in (("--org",) if rest[:1] == ["login"] else ("--org", "--server")):
            value = [] if "=" in word else list(islice(remaining, 1))
            (first if value or "=" in word else rest).extend([word, *value])
        else:
            rest.append(word)
    return [*first, *rest]


def without_global_options(words: list[str]) -> list[str]:
    """Return the words after the leading --org and --server."""
    remaining = iter(words)
    for word in remaining:
        if word in ("--org", "--server"):
            next(remaining, None)
        elif word.partition("=")[0] not in ("--org", "--server"):
            return [word, *remaining]
    return []


def command_of(words: list[str]) -> list[str]:
    """Return the first two words after the leading --org and --server."""
    return without_global_options(words)[:2]
