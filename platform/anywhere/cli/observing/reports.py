"""`anywhere report`: running queries, locks, consumer lag and the like."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import quote

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected

HIDDEN = "Statements are shown only to those who may reveal this service's credentials."


def report(
    name: ServiceName,
    which: Annotated[str, typer.Argument(metavar="REPORT", help="Without it, the reports are listed.")] = "",
    cancel: Annotated[str, typer.Option(metavar="ID", help="Stop the statement or session of this row.")] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Show a server's running and slow queries, top statements, locks or consumer lag."""
    client = connected()
    path = f"services/{client.service(name, cluster, namespace)['id']}/reports/"
    if cancel and not which:
        raise typer.BadParameter("Specify the report that has this row.", param_hint="--cancel")
    if not which:
        found, columns = client.get(path)["results"], ("REPORT", "TITLE", "")
        output.listing(found, columns, lambda one: (one["name"], one["title"], one["summary"]), "It has no reports.")
    elif cancel:
        client.post(f"{path}{quote(which, safe='')}/cancel/", {"id": cancel})
        output.result({"id": cancel}, "It is cancelled.")
    else:
        show_report(client.get(f"{path}{quote(which, safe='')}/"))


def show_report(found: dict[str, Any]) -> None:
    """Print a report as a table."""
    if output.options.json:
        output.document(found)
        return
    units, first = {"bytes": " (BYTES)", "seconds": " (S)"}, 0 if found["can_cancel"] else 1
    columns = ["ID", *(one["title"].upper() + units.get(one["kind"], "") for one in found["columns"])]
    rows = [[row["id"], *row["cells"]][first:] for row in found["rows"]]
    output.table(columns[first:], rows, f"{found['title']}: there are none.")
    if found["hides_statements"] and rows:
        output.err.print(HIDDEN, soft_wrap=True)
