"""Commands that undo an uninstall, make it final, or forbid it."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait, WaitForEnd

DeleteDataLater = Annotated[
    bool, typer.Option("--delete-data-later", help="Delete its volumes after 14 days, unless it is restored.")
]


def deleted(cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """List the uninstalled services that can be restored."""
    client = connected()
    found = client.placed("service", cluster, namespace, state="uninstalled")
    found = [service for service in found if service["restorable_until"]]
    if output.options.json:
        output.document(found)
        return
    rows = [
        (s["name"], s["package"]["title"], s["cluster"]["name"], s["namespace"], s["restorable_until"][:10],
         "is deleted" if s["delete_data_at"] else "is retained")
        for s in found
    ]  # fmt: skip
    columns = ("NAME", "PACKAGE", "CLUSTER", "NAMESPACE", "RESTORE UNTIL", "THEN ITS DATA")
    output.table(columns, rows, "No service was uninstalled in the last 14 days.")


def _uninstalled(client: Client, noun: str, name: str, cluster: str, namespace: str) -> Any:
    """Return the uninstalled service or stack; of several that had the name in one place, the newest."""
    places: dict[tuple[str, str], Any] = {}
    for row in client.namesakes(noun, name, cluster, namespace, state="uninstalled"):
        place = row["cluster"]["name"], row["namespace"]
        if place not in places or (row["restorable_until"] and not places[place]["restorable_until"]):
            places[place] = row
    if not places:
        raise errors.not_found(f"uninstalled {noun}", name)
    return client.only(noun, name, list(places.values()))


def restore(
    name: str, cluster: ClusterOfService = "", namespace: Namespace = "", wait: Wait = False, timeout: Timeout = 900
) -> int:
    """Undo an uninstall: install the service again with its data, values and passwords."""
    client = connected()
    service = _uninstalled(client, "service", name, cluster, namespace)
    return output.follow(
        client, client.post(f"services/{service['id']}/restore/"), wait, timeout, f"{service['name']} is restored."
    )


def restore_stack(
    name: str, cluster: ClusterOfService = "", namespace: Namespace = "", wait: Wait = False, timeout: Timeout = 1800
) -> int:
    """Undo the uninstall of a stack: install its services again with their data, values and passwords."""
    client = connected()
    stack = _uninstalled(client, "stack", name, cluster, namespace)
    return output.follow(
        client, client.post(f"stacks/{stack['id']}/restore/"), wait, timeout, f"{stack['name']} is restored."
    )


def delete_data(
    name: str,
    confirm: Annotated[str, typer.Option(help="The service's name, to confirm.")],
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForEnd = False,
    timeout: Timeout = 900,
) -> int:
    """Delete the data of an uninstalled service now, permanently."""
    client = connected()
    service = _uninstalled(client, "service", name, cluster, namespace)
    operation = client.post(f"services/{service['id']}/delete-data/", {"confirm": confirm})
    return output.follow(client, operation, wait, timeout, f"The data of {service['name']} is deleted.")


def protect(
    name: ServiceName,
    off: Annotated[bool, typer.Option("--off", help="Allow its deletion again.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Turn on deletion protection: neither the service nor its stack or cluster can be removed."""
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/deletion-protection/"
    service = client.post(address, {"enabled": not off})
    if output.options.json:
        output.document(service)
    else:
        output.out.print(Text(f"Deletion protection of {service['name']} is {'off' if off else 'on'}."))
