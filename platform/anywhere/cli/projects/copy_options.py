"""The options that say what a copy of an environment gets. Previews have the same."""

from __future__ import annotations

import re
from typing import Annotated, Any

import typer

from anywhere.cli.apps.variables import TITLE, assignments, read_dotenv
from anywhere.cli.lib import completion, errors, files

OWN_KEYS = "Replace the credentials with --env, --secret or --secrets-file, or add --accept-credentials."
Data = Annotated[
    bool | None, typer.Option(help="Start each service that has backups from its latest one, except queues.")
]
DataOf = Annotated[
    list[str] | None, typer.Option(help="A service that starts from its latest backup, also a queue. Repeatable.")
]
Empty = Annotated[list[str] | None, typer.Option(help="A service that starts empty despite --data. Repeatable.")]
Variables = Annotated[
    list[str] | None,
    typer.Option("--env", metavar="[SERVICE/]NAME=VALUE", help="A variable of its own, not a secret. Repeatable."),
]
Secret = Annotated[
    str, typer.Option(metavar="[SERVICE/]NAME", help="A secret of its own, whose value is read from standard input.")
]
SecretsFile = Annotated[str, typer.Option(help="A .env file of its own secrets.")]
AcceptCredentials = Annotated[
    bool | None, typer.Option(help="Run workers and release commands also with the source's credentials.")
]
Scrubs = Annotated[
    list[str] | None,
    typer.Option(
        metavar="SERVICE=COMMAND", help="A shell command that cleans its data before others connect. Repeatable."
    ),
]
Shares = Annotated[
    list[str] | None, typer.Option(help="A service that is not copied: the copies use the original. Repeatable.")
]
Secrets = Annotated[bool | None, typer.Option(help="Copy the secrets that users set, such as API keys; the default.")]
KeepPlans = Annotated[bool | None, typer.Option(help="Keep the plans, instead of taking the smallest.")]
CopyCluster = Annotated[
    str | None, typer.Option(help="The cluster; by default that of the source.", autocompletion=completion.clusters)
]


def given(scrub: list[str] | None, **others: Any) -> dict[str, Any]:
    """Return the fields of the request for the options that were given. An empty text stands for an empty list."""
    fields = {key: list(filter(None, value)) if isinstance(value, list) else value for key, value in others.items()}
    fields["scrub"] = scrub and _scrubs(scrub)
    return {key: value for key, value in fields.items() if value is not None}


def own_variables(texts: list[str] | None, secret: str, secrets_file: str) -> dict[str, dict[str, Any]]:
    """Return the fields of the request for --env, --secret and --secrets-file."""
    if secret and not re.fullmatch(r"([a-z0-9-]+/)?\w+", secret):
        detail = "--secret takes only a name. Its value is read from standard input."
        raise errors.CliError(TITLE, detail, errors.USAGE)
    scoped = [
        re.split(r"(?<=/)", text, maxsplit=1) if re.match("[a-z0-9-]+/", text) else ["", text] for text in texts or ()
    ]
    assignments((assignment for _, assignment in scoped), "--env")  # its error has the option's number
    plain = {scope + name: text for scope, rest in scoped for name, text in assignments([rest], "--env").items()}
    secrets = read_dotenv(secrets_file) if secrets_file else {}
    if secret:
        secrets[secret] = files.read("-", "The secret cannot be read").replace("\r\n", "\n").rstrip("\n")
    return {key: found for key, found in (("variables", plain), ("secret_variables", secrets)) if found}


def _scrubs(texts: list[str]) -> dict[str, str]:
    commands: dict[str, str] = {}
    for service, _, command in (text.partition("=") for text in texts if text):
        if not (re.fullmatch("[a-z0-9-]+", service) and command) or service in commands:
            raise errors.no_scrub()
        commands[service] = command
    return commands
