"""The command that reads the catalogue without signing in."""

from __future__ import annotations

from typing import Annotated

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.session import connected


def list_public(
    search: Annotated[str, typer.Argument(help="A text to search for, or PROVIDER/NAME for plans and prices.")] = "",
) -> None:
    """List public packages, or the plans of one. Needs no sign-in if the portal's catalogue is public."""
    if "/" in search:
        output.listing(
            [plan for package in connected().pages("catalog/public/", package=search) for plan in package["plans"]],
            ("PLAN", "SUMMARY", "PRICE"),
            lambda plan: (plan["name"], plan["summary"], plan["price"] or "none"),
            "No public package of this name has plans.",
        )
        return
    output.listing(
        connected().pages("catalog/public/", q=search),
        ("PACKAGE", "SUMMARY"),
        lambda package: (package["reference"], package["summary"]),
        "No public package matches.",
    )
