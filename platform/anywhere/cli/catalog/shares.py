"""Commands for the packages that other organizations share with yours."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
Reference = Annotated[str, typer.Argument(help="The package as provider/name, as in anywhere catalog shares list.")]


@app.command("list")
def list_shares() -> None:
    """List the packages that are shared with your organization: pending, accepted and declined."""
    client = connected()
    output.listing(
        client.pages(f"{client.org}package-shares/"),
        ("PACKAGE", "STATE", "PROVIDER", "ORGANIZATION", "DESCRIPTION"),
        lambda share: (
            share["package"],
            share["state"],
            share["provider"]["name"],
            share["shared_by"],
            share["summary"],
        ),
        "No package is shared with your organization.",
    )


@app.command("accept")
def accept(package: Reference) -> None:
    """Add a shared package to your organization's catalogue; for owners."""
    output.result(_answer(package, "accept"), f"{package} is accepted. Install it: anywhere install {package} NAME")


@app.command("decline")
def decline(package: Reference) -> None:
    """Decline a shared package, also one that was accepted; for owners."""
    output.result(_answer(package, "decline"), f"{package} is declined. Services installed from it stay.")


def _answer(package: str, verb: str) -> Any:
    client = connected()
    for share in client.pages(f"{client.org}package-shares/"):
        if share["package"] == package:
            return client.post(f"catalog/shares/{share['id']}/{verb}/")
    raise errors.not_found("shared package", package, "Name it as provider/name: anywhere catalog shares list")
