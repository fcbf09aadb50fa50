"""The list of all commands; `python -m anywhere.cli.reference` prints it as Markdown."""

from __future__ import annotations

import html
import subprocess
import sys

from anywhere.cli.commands import application

app = application()


def markdown() -> str:
    """Return the page. Typer writes it with HTML entities, which are hard to read as text."""
    docs = [
        "typer",
        "--app",
        "app",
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
