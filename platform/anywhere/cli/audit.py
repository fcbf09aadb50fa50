"""`anywhere audit`: who did what in the organization."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli import output
from anywhere.cli.auth import connected
from anywhere.cli.times import local


def audit(
    search: Annotated[str, typer.Option(help="Only entries with this text.")] = "",
    action: Annotated[str, typer.Option(help="Only this action, such as service.install.")] = "",
    actor: Annotated[str, typer.Option(help="Only of the person with this e-mail address.")] = "",
    limit: Annotated[int, typer.Option(min=1, max=200, help="The number of entries.")] = 50,
) -> None:
    """Show the audit trail of the organization, newest first."""
    client = connected()
    found = client.get(f"{client.org}audit/", q=search, action=action, actor=actor, limit=limit)["results"]
    output.listing(found, ("TIME", "WHO", "ACTION", "OF"), _row, "No entries.")


def _row(entry: dict[str, Any]) -> tuple[str, ...]:
    actor = entry["actor"]["email"] if entry["actor"] else "Anywhere"
    return local(entry["at"]), actor, entry["action"], entry["subject"]["name"]
