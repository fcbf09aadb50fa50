"""Checks a command's words against the subcommands and options of `anywhere`."""

import re
from itertools import takewhile

import typer

from anywhere.cli.commands import HELP_OPTIONS
from anywhere.cli.data.imports import StartByDefault
from anywhere.cli.reference import app

COMMAND = typer.main.get_command(app)


def options_of(command):
    return {option for parameter in command.params for option in (*parameter.opts, *parameter.secondary_opts)}


def wrong_in_anywhere(words):
    """Return the subcommand or option among these words that `anywhere` does not know."""
    command, options = COMMAND, options_of(COMMAND) | set(HELP_OPTIONS)
    for word in takewhile("--".__ne__, words):
        if word.startswith("-") and word != "-":
            if word.partition("=")[0] not in options:
                yield word
            elif word == "--exec":
                return  # the rest belongs to another program
        elif hasattr(command, "commands") and re.fullmatch(r"[a-z-]+", word):
            known = "start" if isinstance(command, StartByDefault) and word not in command.commands else word
            if known not in command.commands:
                yield word
                return
            command = command.commands[known]
            options |= options_of(command)
