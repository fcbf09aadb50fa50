"""Commands for requests that need a second person."""

from __future__ import annotations

import textwrap
import time
from typing import Annotated, Any

import typer

from anywhere.cli.lib import completion, errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait

app = typer.Typer(no_args_is_help=True)
RequestId = Annotated[str, typer.Argument(help="The id of the request, or a prefix of it.")]
Comment = Annotated[str, typer.Option(help="For the requester and the audit trail.")]


def _address(client: Client, request: str) -> str:
    if len(request) != 36:
        ids = [row["id"] for row in client.pages(f"{client.org}approvals/") if row["id"].startswith(request)]
        if not ids or not request:
            raise errors.not_found("request", request, "See: anywhere approvals list")
        if len(ids) > 1:
            raise errors.ambiguous("request", ids, "Specify more of the ID.")
        request = ids[0]
    return f"{client.org}approvals/{request}/"


def _outcome(held: dict[str, Any]) -> str:
    by = f" by {held['decided_by']}" if held["decided_by"] else ""
    return f"Requested by {held['requested_by']}: {held['state']}{by}. {held['comment']}".strip()


def _plan(held: dict[str, Any]) -> str:
    lines = [_outcome(held)]
    for step in held["plan"]:
        changes = [
            f"{change['path'] or change['what']}: {errors.quoted(change['before'])} → {errors.quoted(change['after'])}"
            for change in step["changes"]
        ]
        values = ["Values afterwards:", textwrap.indent(step["values"].rstrip(), "  ")] if step["values"] else []
        lines += ["", f"{step['name']} on {step['cluster']}: {step['summary']}"]
        lines += [textwrap.indent(line, "  ") for line in (*step["details"], *changes, *values)]
    return "\n".join(lines)


def _follow(client: Client, held: dict[str, Any], wait: bool, timeout: float) -> int:
    if held["operation"]:
        return output.follow(client, client.operation(held["operation"]), wait, timeout)
    output.result(held, _outcome(held))
    return errors.DONE


@app.command("require")
def require(
    cluster: Annotated[str, typer.Argument(help="The cluster.", autocompletion=completion.clusters)],
    off: Annotated[bool, typer.Option("--off", help="Stop requiring approval; that needs approval too.")] = False,
) -> None:
    """Require approval to install, change or delete services on a cluster, and to reveal credentials."""
    client = connected()
    client.post(f"clusters/{client.cluster(cluster)['id']}/approval-rule/", {"is_required": not off})
    output.result({"is_required": not off}, f"{cluster} {'no longer requires' if off else 'requires'} approval.")


@app.command("list")
def list_requests(everything: Annotated[bool, typer.Option("--all", help="Include decided requests.")] = False) -> None:
    """List the pending requests."""
    client = connected()
    output.listing(
        client.pages(f"{client.org}approvals/", state="" if everything else "waiting"),
        ("ID", "REQUEST", "BY", "STATE", "AGE"),
        lambda row: (row["id"][:8], row["name"], row["requested_by"], row["state"], output.age(row["created_at"])),
        "There are no pending approvals.",
    )


@app.command("show")
def show(request: RequestId) -> None:
    """Show a request with its plan."""
    client = connected()
    held = client.get(_address(client, request))
    output.result(held, _plan(held))


@app.command("approve")
def approve(
    request: RequestId,
    comment: Comment = "",
    yes: Annotated[bool, typer.Option("--yes", help="You have read the plan.")] = False,
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Show the plan of another member's request, then approve and run it."""
    client = connected()
    address = _address(client, request)
    if not yes:
        output.confirm("Approve this request", _plan(client.get(address)) + "\n")
    return _follow(client, client.post(f"{address}approve/", {"comment": comment}), wait, timeout)


@app.command("reject")
def reject(request: RequestId, comment: Comment = "") -> None:
    """Reject a request, or withdraw your own."""
    client = connected()
    held = client.post(f"{_address(client, request)}reject/", {"comment": comment})
    output.result(held, _outcome(held))


@app.command("wait")
def wait_for_decision(request: RequestId, timeout: Timeout = 3600) -> int:
    """Wait until a request is decided, and then for its operation."""
    client, ends = connected(), time.monotonic() + timeout
    address = _address(client, request)
    while (held := client.get(address))["state"] == "waiting":
        if time.monotonic() > ends:
            raise errors.CliError("Nobody has decided yet", "The request is still pending.", errors.TIMED_OUT)
        time.sleep(2)
    if held["state"] != "approved":
        raise errors.CliError("The request was not approved", _outcome(held), errors.REFUSED)
    return _follow(client, held, True, max(1, ends - time.monotonic()))
