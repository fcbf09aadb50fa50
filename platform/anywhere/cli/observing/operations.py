"""Commands for operations."""

from __future__ import annotations

from typing import Annotated

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.errors import FINAL
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)


@app.command("list")
def list_operations(
    service: Annotated[str, typer.Option(help="Filter by service.")] = "",
    state: Annotated[str, typer.Option(help="Filter by state; active for all that have not ended.")] = "",
) -> None:
    """List recent operations."""
    client = connected()
    if service and any(client.place()):
        service = client.service(service)["id"]
    found = client.get(f"{client.org}operations/", service=service, state=state, limit=50)["results"]
    if output.options.json:
        output.document(found)
        return
    rows = [
        (o["id"], output.operation_label(o), o["subject"]["name"], output.operation_state(o),
         output.age(o["created_at"]), (o["error"] or {}).get("title", ""))
        for o in found
    ]  # fmt: skip
    output.table(("ID", "KIND", "RESOURCE", "STATE", "AGE", ""), rows, "No operations yet.")


@app.command("show")
def show(operation_id: str) -> int:
    """Show an operation with its warnings; the exit code is 0 unless it failed."""
    client = connected()
    operation = client.operation(operation_id)
    if output.options.json:
        output.document(operation)
        return 0
    output.out.print(output.progress_lines(operation))
    for event in client.past_events(operation["id"]):
        if line := output.warning(event):
            output.out.print(line, soft_wrap=True)
    return output.ended(operation) if operation["state"] in FINAL else 0


@app.command("watch")
def watch(operation_id: str, timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 900) -> int:
    """Watch an operation until it ends."""
    client = connected()
    return output.follow(client, client.operation(operation_id), True, timeout)


@app.command("cancel")
def cancel(operation_id: str) -> None:
    """Cancel an operation."""
    client = connected()
    operation = client.post(f"operations/{operation_id}/cancel/")
    if output.options.json:
        output.document(operation)
    else:
        output.out.print(Text(output.headline(operation)))
