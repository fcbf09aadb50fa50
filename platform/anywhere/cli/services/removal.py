"""What an uninstall deletes and keeps, shown by the commands that uninstall."""

from __future__ import annotations

from typing import Any

from rich.text import Text

from anywhere.cli.lib import output


def show(removal: dict[str, Any], delete_data: bool) -> None:
    """Print the objects that will be deleted and those that will be kept; with --json the whole answer."""
    if output.options.json:
        output.document(removal)
        return
    data = [(item, delete_data) for item in removal["data"]]
    listed = [(item, True) for item in removal["deleted"]] + data + [(item, False) for item in removal["kept"]]
    rows = [
        (Text("delete", "red") if goes else Text("retain", "green"), item["kind"], item["name"], item["size"] or "",
         output.age(item["made_at"]), item["note"])
        for item, goes in listed
    ]  # fmt: skip
    output.table(("", "KIND", "NAME", "SIZE", "AGE", ""), rows, "It has no objects in the cluster.")
    for note in removal["notes"]:
        output.err.print(Text(note, "yellow"))
