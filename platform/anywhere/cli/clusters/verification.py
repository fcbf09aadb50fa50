"""The command that verifies a cluster."""

from __future__ import annotations

from typing import Annotated

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import ClusterName
from anywhere.cli.lib.errors import DONE
from anywhere.cli.lib.session import connected


def verify(
    name: ClusterName,
    package: Annotated[
        list[str] | None,
        typer.Option(help="A package to verify; can be repeated. By default postgresql, valkey and webapp."),
    ] = None,
    storage_class: Annotated[str, typer.Option(help="A storage class in place of the cluster's default.")] = "",
    image_registry: Annotated[str, typer.Option(help="A mirror from which all images are pulled.")] = "",
    last: Annotated[bool, typer.Option("--last", help="Only print the latest report of each package.")] = False,
    wait: Annotated[bool, output.wait_option("Wait, and print the report.")] = True,
    timeout: Annotated[float, typer.Option(help="Seconds to wait at most.")] = 3600,
) -> int:
    """Prove that packages work on a cluster: install, probe, back up, restore and remove each of them."""
    client = connected()
    cluster = client.cluster(name)
    if last:
        found = client.pages(f"{client.org}verifications/", cluster=cluster["name"])
        reports = (f"{one['created_at'][:10]}: {one['outcome']}\n{one['report']}" for one in found)
        output.result(found, "\n\n".join(reports) or f"Nothing was verified on {name} yet.")
        return DONE
    given = {"packages": package, "storage_class": storage_class, "image_registry": image_registry}
    operation = client.post(f"clusters/{cluster['id']}/verify/", {key: value for key, value in given.items() if value})
    if not wait or output.options.json:
        return output.follow(client, operation, wait, timeout)
    operation = output.watch(client, operation, timeout)
    if operation["result"]:
        output.file(operation["result"]["report"] + "\n")
    return output.ended(operation)
