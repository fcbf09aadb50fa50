"""`anywhere audit`: who did what in the organization, or in the portal."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Annotated, Any

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import length, local, moment

Search = Annotated[str, typer.Option(help="Only entries with this text.")]
Action = Annotated[str, typer.Option(help="Only this action, such as service.install.")]
Actor = Annotated[str, typer.Option(help="Filter by the user's email address.")]
Since = Annotated[str, typer.Option(help="Only from this time on: 7d, or 2030-01-31T08:00.")]
Limit = Annotated[int, typer.Option(min=1, max=200, help="The number of entries, without --export.")]
Export = Annotated[bool, typer.Option("--export", help="Print all matching entries as JSON Lines, oldest first.")]


def audit(
    search: Search = "",
    action: Action = "",
    actor: Actor = "",
    since: Since = "",
    limit: Limit = 50,
    export: Export = False,
) -> None:
    """Show the audit trail of the organization, newest first."""
    client = connected()
    _show(client, client.org, limit, export, q=search, action=action, actor=actor, since=_start(since))


def portal_audit(
    search: Search = "",
    action: Action = "",
    actor: Actor = "",
    since: Since = "",
    limit: Limit = 50,
    export: Export = False,
) -> None:
    """Show the portal's audit trail: sign-ins, tokens, and what administrators did."""
    _show(connected(), "admin/", limit, export, q=search, action=action, actor=actor, since=_start(since))


def _start(since: str) -> str:
    if ago := length(since):
        return (datetime.now(UTC) - ago).isoformat()
    return since and moment(since).isoformat()


def _show(client: Client, parent: str, limit: int, export: bool, **filters: str) -> None:
    if export:
        for text in client.download(f"{parent}audit/export/", **filters):
            output.file(text)
    else:
        entries = client.get(f"{parent}audit/", limit=limit, **filters)["results"]
        output.listing(entries, ("TIME", "ACTOR", "ACTION", "RESOURCE"), _row, "No entries.")


def _row(entry: dict[str, Any]) -> tuple[str, ...]:
    actor = entry["actor"]["email"] if entry["actor"] else "Anywhere"
    return local(entry["at"]), actor, entry["action"], entry["subject"]["name"]
