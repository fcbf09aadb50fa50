"""The list of all commands; `python -m anywhere.cli.reference` prints it as Markdown."""

from __future__ import annotations

import html
import subprocess
import sys

import typer

from anywhere.cli.commands import application


def _without_aliases(group: typer.Typer) -> typer.Typer:
    group.registered_commands = [one for one in group.registered_commands if not one.hidden]
    for inner in group.registered_groups:
        if inner.typer_instance:
            _without_aliases(inner.typer_instance)
    return group


app = application()
listed = _without_aliases(application())


def markdown() -> str:
    """Return the page. Typer writes it with HTML entities, which are hard to read as text."""
    docs = [
        "typer",
        "--app",
        "listed",
        "anywhere.cli.reference",
        "utils",
        "docs",
        "--name",
        "anywhere",
        "--title",
        "Commands",
    ]
    page = subprocess.run([sys.executable, "-m", *docs], capture_output=True, text=True, check=True).stdout
    return html.unescape(page).strip() + "\n"


if __name__ == "__main__":
    sys.stdout.write(markdown())
