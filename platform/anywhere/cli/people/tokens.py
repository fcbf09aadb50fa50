"""Commands for the API tokens of the person who is signed in."""

from __future__ import annotations

from typing import Annotated

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local

app = typer.Typer(no_args_is_help=True)
TOKENS = "account/tokens/"


@app.command("list")
def list_tokens() -> None:
    """List your tokens, newest first."""
    output.listing(
        connected().pages(TOKENS),
        ("NAME", "BEGINS WITH", "LAST USED", "EXPIRES"),
        lambda one: (one["name"], one["prefix"], local(one["last_used_at"]), local(one["expires_at"]) or "never"),
        "You have no tokens.",
    )


@app.command("create")
def create(
    name: Annotated[str, typer.Argument(help="What it is for.")],
    days: Annotated[int | None, typer.Option(min=1, help="Days until it expires.")] = None,
) -> None:
    """Create a token with your permissions, and print it alone on standard output; it is shown only this once."""
    made = connected().post(TOKENS, {"name": name} | ({"expires_in_days": days} if days else {}))
    output.result(made, made["token"])


@app.command("revoke")
def revoke(token: Annotated[str, typer.Argument(help="The token, by name or ID.")]) -> None:
    """Revoke a token."""
    client = connected()
    found = client.named("token", TOKENS, token)
    client.call("DELETE", f"{TOKENS}{found['id']}/")
    output.result(None, f"Revoked {found['name']}.")
