"""The command for the guided upgrade to another major version of a server."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.errors import DONE, REFUSED
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait


def upgrade(
    name: ServiceName,
    check: Annotated[bool, typer.Option("--check", help="Only list what blocks the upgrade.")] = False,
    rollback: Annotated[bool, typer.Option("--rollback", help="Roll back. Writes since the upgrade are lost.")] = False,
    finish: Annotated[bool, typer.Option("--finish", help="Delete the data that is retained for --rollback.")] = False,
    yes: Annotated[bool, typer.Option("--yes", help="Do not ask for confirmation.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 3600,
) -> int:
    """Upgrade the server to its next major version, with a check first and the option to roll back."""
    if check + rollback + finish > 1:
        raise typer.BadParameter("Use only one of --check, --rollback and --finish.")
    client = connected()
    service = client.service(name, cluster, namespace)
    offer = client.get(f"services/{service['id']}/major-upgrade/")
    if check:
        return _check(client, service, offer, timeout)
    verb = "/rollback" if rollback else "/finish" if finish else ""
    # Where nothing is on offer, the portal says why.
    if (change := offer["rollback" if verb else "upgrade"]) and not offer["needs_package"] and not yes:
        target, warnings = change["target"], offer["warnings"]
        if finish:
            output.confirm(
                f"Delete the data of {target}", f"The servers restart, and you cannot roll back to {target}."
            )
        elif rollback:
            output.confirm(f"Roll back to {target}", " ".join([change["loses"], *warnings]))
        else:
            output.confirm(f"Upgrade to {target}", " ".join([change["summary"], *warnings]))
    operation = client.act(service, f"major-upgrade{verb}", {"confirm": service["name"]} if verb else {})
    return output.follow(client, operation, wait, timeout)


def _check(client: Client, service: dict[str, Any], offer: dict[str, Any], timeout: float) -> int:
    blockers = output.answer(client, client.post(f"services/{service['id']}/major-upgrade/check/"), timeout)["blockers"]
    if output.options.json:
        output.document({**offer, "blockers": blockers})
    else:
        versions = "from {current} to {target}".format(**offer["upgrade"])
        output.out.print(Text(f"{'This' if blockers else 'Nothing'} blocks the upgrade {versions}."))
        for blocker in blockers:
            output.out.print(Text(f"- {blocker}"))
        for warning in offer["warnings"]:
            output.err.print(Text(f"Warning: {warning}", "yellow"))
    return REFUSED if blockers else DONE
