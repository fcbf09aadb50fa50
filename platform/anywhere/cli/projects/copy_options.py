"""The options that say what a copy of an environment gets. Previews have the same."""

from __future__ import annotations

import re
from typing import Annotated, Any

import typer

from anywhere.cli.lib import completion, errors

Data = Annotated[bool | None, typer.Option(help="Start each service that has backups from its latest one.")]
Scrubs = Annotated[
    list[str] | None,
    typer.Option(help="SERVICE=COMMAND: a shell command that cleans its data before others connect. Repeatable."),
]
Shares = Annotated[
    list[str] | None, typer.Option(help="A service that is not copied: the copies use the original. Repeatable.")
]
Secrets = Annotated[bool | None, typer.Option(help="Copy the secrets that people gave, such as API keys; the default.")]
KeepPlans = Annotated[bool | None, typer.Option(help="Keep the plans, instead of taking the smallest.")]
CopyCluster = Annotated[
    str | None, typer.Option(help="The cluster; by default that of the source.", autocompletion=completion.clusters)
]


def given(scrub: list[str] | None, share: list[str] | None, **others: Any) -> dict[str, Any]:
    """Return the fields of the request for the options that were given. An empty text stands for an empty list."""
    fields = {**others, "share": share and [name for name in share if name], "scrub": scrub and _scrubs(scrub)}
    return {key: value for key, value in fields.items() if value is not None}


def _scrubs(texts: list[str]) -> dict[str, str]:
    commands: dict[str, str] = {}
    for service, _, command in (text.partition("=") for text in texts if text):
        if not (re.fullmatch("[a-z0-9-]+", service) and command) or service in commands:
            raise errors.no_scrub()
        commands[service] = command
    return commands
