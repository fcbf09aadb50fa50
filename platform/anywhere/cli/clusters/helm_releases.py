"""Commands for Helm releases that somebody installed without this portal."""

from __future__ import annotations

from typing import Annotated

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import clusters
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, WaitForEnd

app = typer.Typer(no_args_is_help=True)
Cluster = Annotated[str, typer.Option("--cluster", help="The cluster.", autocompletion=clusters)]


@app.command("list")
def list_releases(
    cluster: Cluster,
    other_portals: Annotated[
        bool, typer.Option("--other-portals", help="Include those that another portal manages.")
    ] = False,
) -> None:
    """List the Helm releases that no portal manages."""
    client = connected()
    wanted = {"other_portals": "true"} if other_portals else {}
    found = client.get(f"clusters/{client.cluster(cluster)['id']}/releases/", **wanted)["results"]
    if output.options.json:
        output.document(found)
        return
    rows = [
        (one["name"], one["namespace"], f"{one['chart']} {one['version']}".strip(), one["status"], one["health"],
         output.age(one["changed_at"]),
         ("Another portal manages it. " if one.get("of_other_portal") else "") + one.get("note", ""))
        for one in found
    ]  # fmt: skip
    columns = ("NAME", "NAMESPACE", "CHART", "STATUS", "HEALTH", "CHANGED", "NOTE")
    output.table(columns, rows, "This cluster has no other Helm releases.")


@app.command("adopt")
def adopt(
    name: Annotated[str, typer.Argument(help="The release.")],
    cluster: Cluster,
    namespace: Annotated[str, typer.Option(help="Its namespace.")] = "default",
    take_over: Annotated[
        bool, typer.Option("--take-over", help="Adopt it from another portal, with its recovered backups.")
    ] = False,
    wait: WaitForEnd = False,
    timeout: Timeout = 300,
) -> int:
    """Adopt a Helm release as a service. Nothing restarts."""
    client = connected()
    body = {"name": name, "namespace": namespace} | ({"take_over": True} if take_over else {})
    operation = client.post(f"clusters/{client.cluster(cluster)['id']}/releases/adopt/", body)
    return output.follow(client, operation, wait, timeout, f"{name} is adopted.")
