"""The plan of an app's build, shown before anything is created or changed."""

from __future__ import annotations

import secrets
from typing import Any

from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import REFUSED, CliError

OPTIONS = {
    "source.version": "--language-version", "source.builder": "--builder", "source.installCommand": "--install",
    "source.buildCommand": "--build", "release.command": "--release", "command": "--command", "workers": "--worker",
    "port": "--port", "bindings": "--bind",
}  # fmt: skip


def review(
    client: Client, subject: dict[str, str], values: dict[str, Any], *, is_dry_run: bool, has_notes: bool
) -> None:
    """Print the plan, and add the variables that it asks for to the values; raise CliError if it would fail."""
    plan = client.post(f"{client.org}build-plan/", {**subject, "values": values})
    rows = [
        (row["title"], row["value"], row["file"], OPTIONS.get(row["setting"]) or OPTIONS.get(row["setting"][:8], ""))
        for row in plan["rows"]
    ]
    for one in plan["variables"]:
        kind, value = ("secrets", secrets.token_hex(32)) if one["is_generated"] else ("env", one["value"])
        values.setdefault(kind, {})[one["name"]] = value
        rows.append(("Variable", f"{one['name']}={'(random)' if one['is_generated'] else value}", one["file"], "--env"))
    if output.options.json:
        if is_dry_run and not plan["problem"]:
            output.document(plan)
    else:
        if rows:
            output.table(("PLAN", "", "FROM", "CHANGE WITH"), rows, "")
        for note in plan["notes"] if has_notes or plan["problem"] or not rows else ():
            output.err.print(Text(f"Warning: {note}", "yellow"))
    if plan["problem"]:
        raise CliError("The source cannot be used", plan["problem"], REFUSED)
