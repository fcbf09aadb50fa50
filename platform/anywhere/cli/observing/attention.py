"""`anywhere attention`: the list on Home of what needs a person."""

from __future__ import annotations

from typing import Annotated

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)


@app.command("list")
def list_items() -> None:
    """List failures, pending approvals and protection gaps, most urgent first."""
    client = connected()
    found = client.get(f"{client.org}attention/")
    if output.options.json:
        output.document(found)
        return
    text = Text()
    for item in found["results"]:
        affected = ", ".join(one["name"] for one in item.get("affected") or ())
        place = f" (on {item['cluster']['name']})" if item.get("service") and item.get("cluster") else ""
        place = f" (in {item['environment']})" if item.get("environment") else place
        lines = (item["detail"], affected and f"Also affected: {affected}", item.get("key") and f"Key: {item['key']}")
        text.append(f"{item['title']}{place}\n", "bold").append("".join(f"  {line}\n" for line in lines if line))
    text.rstrip()
    output.out.print(text or "Nothing needs attention.", soft_wrap=True)


@app.command("dismiss")
def dismiss(key: Annotated[str, typer.Argument(help="The item's key, as the list shows it.")]) -> None:
    """Dismiss a protection gap or a failed operation, for everybody."""
    client = connected()
    client.post(f"{client.org}attention/dismissals/", {"key": key})
    output.result({"key": key}, "The item is dismissed.")


@app.command("undismiss")
def undismiss() -> None:
    """List all dismissed items again."""
    client = connected()
    client.call("DELETE", f"{client.org}attention/dismissals/")
    output.result({}, "Dismissed items are listed again.")
