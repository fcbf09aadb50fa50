"""Commands with which a provider acts on a service that it manages.

The operation and its approval belong to the customer, so --wait polls the `actions` of the managed service.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from typing import Annotated, Any

import typer

from anywhere.cli.catalog.customer_services import ManagedName, OwnProvider, Reason, managed_address
from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.management import Json, outcome_text
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout

app = typer.Typer()
Wait = Annotated[bool, output.wait_option("Wait until it is done, also for the customer's approval if it needs one.")]
POLL_SECONDS, TIMEOUT = 2.0, 1800
PLAIN_ACTIONS = {
    "restart": "Replace a service's pods in a rolling restart.",
    "retry": "Apply a service's desired state again.",
    "rollback": "Roll back a change that failed, or the last update.",
    "back_up": "Back a service up to its customer's storage.",
    "test_restore": "Test that a service's backup can be restored.",
}


def _add_plain_command(action: str) -> None:
    @app.command(action.replace("_", "-"), help=PLAIN_ACTIONS[action])
    def command(
        name: ManagedName, reason: Reason, provider: OwnProvider = "", wait: Wait = False, timeout: Timeout = TIMEOUT
    ) -> int:
        return _act(provider, name, wait, timeout, action=action, reason=reason)


for _action in PLAIN_ACTIONS:
    _add_plain_command(_action)


@app.command("update")
def update(
    name: ManagedName,
    reason: Reason,
    version: Annotated[str | None, typer.Option(help="The version; by default the newest allowed one.")] = None,
    provider: OwnProvider = "",
    wait: Wait = False,
    timeout: Timeout = TIMEOUT,
) -> int:
    """Update a service to a newer version of its package, within the customer's window."""
    return _act(provider, name, wait, timeout, action="update", reason=reason, version=version)


@app.command("rebuild")
def rebuild(
    name: ManagedName,
    reason: Reason,
    pod: Annotated[str | None, typer.Option(help="Only this member.")] = None,
    provider: OwnProvider = "",
    wait: Wait = False,
    timeout: Timeout = TIMEOUT,
) -> int:
    """Rebuild the members of a service that have lost their disk."""
    return _act(provider, name, wait, timeout, action="rebuild", reason=reason, pod=pod)


@app.command("run")
def run(
    name: ManagedName,
    procedure: Annotated[str, typer.Argument(help="The procedure, as `show` lists it.")],
    reason: Reason,
    provider: OwnProvider = "",
    wait: Wait = False,
    timeout: Timeout = TIMEOUT,
) -> int:
    """Run a procedure that the package does not mark as dangerous."""
    return _act(provider, name, wait, timeout, action="procedure", reason=reason, procedure=procedure)


@app.command("scale")
def scale(
    name: ManagedName,
    replicas: Annotated[int, typer.Argument(help="The new number of replicas.")],
    reason: Reason,
    component: Annotated[str | None, typer.Option(help="The component; by default the first.")] = None,
    provider: OwnProvider = "",
    wait: Wait = False,
    timeout: Timeout = TIMEOUT,
) -> int:
    """Scale a service within the customer's limits."""
    return _act(provider, name, wait, timeout, action="scale", reason=reason, replicas=replicas, component=component)


@app.command("expand-volume")
def expand_volume(
    name: ManagedName,
    gib: Annotated[int, typer.Argument(help="The new size in GiB.")],
    reason: Reason,
    volume: Annotated[str | None, typer.Option(help="The volume; by default the first.")] = None,
    provider: OwnProvider = "",
    wait: Wait = False,
    timeout: Timeout = TIMEOUT,
) -> int:
    """Expand a volume within the customer's limit."""
    return _act(provider, name, wait, timeout, action="expand_volume", reason=reason, gib=gib, volume=volume)


@app.command("change-plan")
def change_plan(
    name: ManagedName,
    plan: Annotated[str, typer.Argument(help="The new plan.")],
    reason: Reason,
    provider: OwnProvider = "",
    wait: Wait = False,
    timeout: Timeout = TIMEOUT,
) -> int:
    """Change a service to a plan that the customer has allowed."""
    return _act(provider, name, wait, timeout, action="change_plan", reason=reason, plan=plan)


def _act(provider: str, name: str, wait: bool, timeout: float, **fields: Any) -> int:
    """Request an action, print it as requested or as it has ended, and return the exit code."""
    client = connected()
    address = managed_address(client, provider, name)
    body = {field: value for field, value in fields.items() if value is not None}
    show = f"anywhere providers managed show {name}{f' --provider {provider}' if provider else ''}"
    if not wait:
        action = client.post(f"{address}actions/", body)
        output.result(action, f"{action['summary']}: {outcome_text(action)}\nFollow it: {show}")
        return errors.DONE
    readings = _poll(client, address, time.monotonic() + timeout, show)
    try:
        action = _request(client, address, body, readings)
        if not output.options.json:
            output.err.print(f"{action['summary']}: {action['state']}", soft_wrap=True)
        while action["state"] not in errors.FINAL:
            action = next((row for row in next(readings)["actions"] if row["id"] == action["id"]), action)
    except KeyboardInterrupt:
        raise errors.action_not_awaited("Stopped watching", show, errors.INTERRUPTED) from None
    output.result(action, f"{action['summary']}: {outcome_text(action)}")
    return errors.DONE if action["state"] == "succeeded" else errors.FAILED


def _request(client: Client, address: str, body: Json, readings: Iterator[Json]) -> Any:
    """Return the action once it is recorded, which may take the customer's approval; raise CliError without that."""
    earlier = {action["id"] for action in client.get(address)["actions"]}
    try:
        return client.post(f"{address}actions/", body)
    except errors.CliError as refusal:
        if refusal.problem.get("code") != "approval.required":
            raise
        output.problem({**refusal.problem, "title": "Waiting for the customer's approval"})
    wanted = (body["action"], " ".join(body["reason"].split()))
    held, was_waiting = set(next(readings)["awaiting_approval"][-1:]), True
    for service in readings:
        for action in service["actions"]:
            if action["id"] not in earlier and (action["action"], action["reason"]) == wanted:
                return action
        if not was_waiting:  # one reading later, since an approval can fall between the two fields of a response
            break
        was_waiting = not held.isdisjoint(service["awaiting_approval"])
    raise errors.action_not_approved()


def _poll(client: Client, address: str, until: float, show: str) -> Iterator[Json]:
    """Yield the managed service again and again; raise CliError when the time is up or the grant has ended."""
    client.retry_until = until
    while True:
        try:
            yield client.get(address)
        except errors.CliError as error:
            if error.exit_code == errors.NOT_FOUND:
                raise errors.management_ended() from None
            raise
        if (seconds_left := until - time.monotonic()) <= 0:
            raise errors.action_not_awaited("Timed out", show, errors.TIMED_OUT)
        time.sleep(min(POLL_SECONDS, seconds_left))
