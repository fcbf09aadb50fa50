"""Entry point of the `anywhere` command."""

# ruff: noqa: E402
from __future__ import annotations

import atexit
import gc
import os
import sys

# A command loads much code and makes little garbage: collecting it at the start and at the end is wasted time.
gc.set_threshold(100_000)

import typer

from anywhere.cli.arguments import command_of, global_options_first, split_arguments, without_global_options
from anywhere.cli.commands import application
from anywhere.cli.lib import output, terminal
from anywhere.cli.lib.errors import INTERRUPTED, USAGE, CliError
from anywhere.cli.parsing import OPTION_HINTS, UnknownCommand

UsageFault: type[Exception] = typer.BadParameter.__mro__[1]  # raised for an invalid command line


def main() -> None:
    """Run the command; turn every error into a message and an exit code."""
    atexit.register(gc.freeze)
    terminal.prepare()
    given, client = split_arguments(sys.argv[1:])
    output.options.json = "--json" in given
    arguments = global_options_first([word for word in given if word != "--json"])
    try:
        code = _run(arguments, client)
        sys.exit(code if isinstance(code, int) else 0)
    except CliError as exc:
        if output.options.json:
            output.document({"error": exc.problem})
        else:
            output.problem({"title": exc.title, "detail": exc.detail, "next": exc.problem.get("next")})
        sys.exit(exc.exit_code)
    except UsageFault as exc:
        exc.show()  # type: ignore[attr-defined]
        if hasattr(exc, "possibilities") and (hint := OPTION_HINTS.get(getattr(exc, "option_name", ""))):
            output.err.print(hint)
        sys.exit(USAGE)
    except (KeyboardInterrupt, typer.Abort):
        output.err.print("Stopped.")
        sys.exit(INTERRUPTED)


def _run(arguments: list[str], client: list[str]) -> object:
    """Run the command, or the read-only one that the words mean; otherwise suggest what they may mean."""
    command = command_of(arguments)
    options = arguments[: len(arguments) - len(without_global_options(arguments))]
    try:
        if command[:1] == ["list"] and command[1:] and not command[1].startswith("-"):  # `list clusters`
            raise UnknownCommand((), arguments[len(options) :])
        loaded = command or ([] if "_ANYWHERE_COMPLETE" in os.environ else ["--help"])
        return application(*loaded)(args=[*arguments, *client], standalone_mode=False)
    except UnknownCommand as unknown:
        from anywhere.cli import suggestions  # noqa: PLC0415 - a known command does not need it

        is_help = command[:1] == ["help"]
        found = suggestions.guesses(unknown.path, [*unknown.words, *client])
        if guess := suggestions.runnable(found):
            words = [*guess.path, "--help"] if is_help else guess.words
            return application(*words[:2])(args=[*options, *words], standalone_mode=False)
        output.err.print(suggestions.text(unknown.path, unknown.words[0], found, options), soft_wrap=True)
        return USAGE


if __name__ == "__main__":
    main()
