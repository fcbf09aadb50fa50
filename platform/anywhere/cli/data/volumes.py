"""Commands for volumes that were kept when their service was uninstalled."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import Namespace
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, WaitForEnd

app = typer.Typer(no_args_is_help=True)
Cluster = Annotated[str, typer.Option("--cluster", help="Filter by cluster.")]


@app.command("list")
def list_volumes(cluster: Cluster = "", namespace: Namespace = "") -> None:
    """List the retained volumes."""
    client = connected()
    found = client.placed("volume", cluster, namespace)
    if output.options.json:
        output.document(found)
        return
    rows = [
        (v["name"], v["size"], v["service"]["name"], v["cluster"]["name"], v["namespace"], output.age(v["made_at"]),
         output.age(v["kept_since"]))
        for v in found
    ]  # fmt: skip
    columns = ("NAME", "SIZE", "SERVICE", "CLUSTER", "NAMESPACE", "AGE", "RETAINED FOR")
    output.table(columns, rows, "There are no retained volumes.")


@app.command("delete")
def delete(
    name: str,
    confirm: Annotated[
        str, typer.Option(help="The volume's name, to confirm that its data is deleted permanently.")
    ] = "",
    cluster: Cluster = "",
    namespace: Namespace = "",
    wait: WaitForEnd = False,
    timeout: Timeout = 300,
) -> int:
    """Delete a retained volume and its data permanently."""
    client = connected()
    volume = _volume(client, name, cluster, namespace)
    operation = client.post(f"volumes/{volume['id']}/delete/", {"confirm": confirm})
    return output.follow(client, operation, wait, timeout, f"{name} is deleted.")


def _volume(client: Client, name: str, cluster: str, namespace: str) -> Any:
    found = client.namesakes("volume", name, cluster, namespace)
    if not found:
        raise errors.not_found("volume", name)
    if len(found) > 1:
        places = [f"{v['cluster']['name']}/{v['namespace']} {v['id']}" for v in found]
        raise errors.ambiguous("volume", places, "Choose with --environment, --cluster, --namespace or the id.")
    return found[0]
