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

from anywhere.cli.arguments import command_of, global_options_first, split_arguments
from anywhere.cli.commands import application
from anywhere.cli.lib import output, terminal
from anywhere.cli.lib.errors import INTERRUPTED, USAGE, CliError

UsageFault: type[Exception] = typer.BadParameter.__mro__[1]  # raised for an invalid command line


def main() -> None:
    """Run the command; turn every error into a message and an exit code."""
    atexit.register(gc.freeze)
    terminal.prepare()
    given, client = split_arguments(sys.argv[1:])
    output.options.json = "--json" in given
    arguments = global_options_first([word for word in given if word != "--json"])
    command = command_of(arguments) or ([] if "_ANYWHERE_COMPLETE" in os.environ else ["--help"])
    try:
        code = application(*command)(args=[*arguments, *client], standalone_mode=False)
        sys.exit(code if isinstance(code, int) else 0)
    except CliError as exc:
        if output.options.json:
            output.document({"error": exc.problem})
        else:
            output.problem({"title": exc.title, "detail": exc.detail, "next": exc.problem.get("next")})
        sys.exit(exc.exit_code)
    except UsageFault as exc:
        exc.show()  # type: ignore[attr-defined]
        sys.exit(USAGE)
    except (KeyboardInterrupt, typer.Abort):
        output.err.print("Stopped.")
        sys.exit(INTERRUPTED)


if __name__ == "__main__":
    main()
