"""Commands for installed stacks."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output, prices
from anywhere.cli.lib.client import Client, reference_of
from anywhere.cli.lib.completion import Namespace, StackName, clusters
from anywhere.cli.lib.errors import DONE
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.values import Files, Jsons, SetFiles, Sets, Strings, ValueOptions
from anywhere.cli.lib.waiting import Timeout, Wait, WaitForEnd
from anywhere.cli.services import edits, removal, undo

app = typer.Typer(no_args_is_help=True)
Cluster = Annotated[
    str, typer.Option("--cluster", help="The cluster, when several have a stack of this name.", autocompletion=clusters)
]


@app.command("list")
def list_stacks(
    cluster: Cluster = "",
    namespace: Namespace = "",
    state: Annotated[str, typer.Option(help="present, uninstalled or all.")] = "present",
) -> None:
    """List the stacks."""
    client = connected()
    found = client.placed("stack", cluster, namespace, state=state)
    if output.options.json:
        output.document(found)
        return
    rows = [
        (s["name"], s["package"]["title"], s["plan"], s["cluster"]["name"], s["namespace"], output.verdict(s),
         len(s["members"]), s["health"]["reason"])
        for s in found
    ]  # fmt: skip
    output.table(("NAME", "STACK", "PLAN", "CLUSTER", "NAMESPACE", "HEALTH", "SERVICES", ""), rows,
                 "No stacks yet. Find one: anywhere catalog search")  # fmt: skip


@app.command("show")
def show(name: StackName, cluster: Cluster = "", namespace: Namespace = "") -> None:
    """Show a stack: its services, their health, and what each is bound to."""
    client = connected()
    stack = client.get(f"stacks/{client.stack(name, cluster, namespace)['id']}/")
    if output.options.json:
        output.document(stack)
        return
    title = f"{stack['package']['title']} on {stack['cluster']['name']}, namespace {stack['namespace']}"
    output.out.print(Text.assemble((stack["name"], "bold"), f"  {title}"))
    output.out.print(f"Desired        plan {stack['plan']}")
    operation = stack["operation"]
    output.out.print(
        f"Operation      {output.operation_label(operation) + ': ' + operation['state'] if operation else 'nothing'}"
    )
    output.out.print(Text.assemble("Health         ", output.verdict(stack), f"  {stack['health']['reason']}"))
    rows = [
        (m["title"], m["name"], m["plan"], _health(m), ", ".join(m["bound_to"]), m["reason"])
        for m in stack["members"]
    ]  # fmt: skip
    output.table(("MEMBER", "SERVICE", "PLAN", "HEALTH", "BOUND TO", ""), rows, "It has no services.")


def _health(member: dict[str, Any]) -> Any:
    return output.verdict({"health": member}) if member["state"] == "present" else Text(member["state"], "dim")


@app.command("change")
def change(
    name: StackName,
    cluster: Cluster = "",
    namespace: Namespace = "",
    plan: Annotated[str, typer.Option(help="The new plan, for all its services.")] = "",
    files: Files = None,
    sets: Sets = None,
    strings: Strings = None,
    jsons: Jsons = None,
    set_files: SetFiles = None,
    plan_size: Annotated[
        bool, typer.Option("--plan-size/--keep-size", help="With --plan: use its sizes, or keep the scaled ones.")
    ] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what would change.")] = False,
    wait: Wait = False,
    timeout: Timeout = 1800,
) -> int:
    """Change a stack's services together. Prefix values with the member: --set kafka.replicas=3; null resets one."""
    client = connected()
    stack = client.stack(name, cluster, namespace)
    body: dict[str, Any] = {"plan": plan, "sizes": "plan" if plan_size else "keep"} if plan else {}
    form = partial(client.form, reference_of(stack["package"]), stack["version"])
    if given := ValueOptions(files, sets, strings, jsons, set_files).read(form):
        body["values"] = given
    if not body:
        raise errors.nothing_to_change("--plan, -f or --set")
    if dry_run:
        return edits.plan(client, f"stacks/{stack['id']}/", body, timeout)
    prices.before_change(client, f"stacks/{stack['id']}/", body)
    operation = client.call("PATCH", f"stacks/{stack['id']}/", body, seen=stack.get("generation"))
    return output.follow(client, operation, wait, timeout)


@app.command("scale")
def scale(
    name: StackName,
    member: Annotated[str, typer.Argument(help="The member's name in the stack.")],
    replicas: int,
    cluster: Cluster = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 1800,
) -> int:
    """Scale one service of a stack."""
    client = connected()
    stack = client.stack(name, cluster, namespace)
    body = {"replicas": {member: replicas}}
    prices.before_change(client, f"stacks/{stack['id']}/", body)
    operation = client.call("PATCH", f"stacks/{stack['id']}/", body, seen=stack.get("generation"))
    return output.follow(client, operation, wait, timeout)


@app.command("retry")
def retry(
    name: StackName, cluster: Cluster = "", namespace: Namespace = "", wait: Wait = False, timeout: Timeout = 1800
) -> int:
    """Retry the services that are not installed."""
    client = connected()
    stack = client.stack(name, cluster, namespace)
    operation = client.post(f"stacks/{stack['id']}/retry/", seen=stack.get("generation"))
    return output.follow(client, operation, wait, timeout)


@app.command("uninstall")
def uninstall(
    name: StackName,
    cluster: Cluster = "",
    namespace: Namespace = "",
    delete_data: Annotated[
        bool, typer.Option("--delete-data", help="Delete all its volumes too, permanently.")
    ] = False,
    delete_data_later: undo.DeleteDataLater = False,
    confirm: Annotated[str, typer.Option(help="The stack's name, to confirm that its data is deleted.")] = "",
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what would be deleted and retained.")] = False,
    wait: WaitForEnd = False,
    timeout: Timeout = 1800,
) -> int:
    """Uninstall all services of a stack; by default their volumes are retained."""
    client = connected()
    stack = client.stack(name, cluster, namespace)
    if dry_run or not (output.options.json or _is_protected(client, stack)):
        removal.show(client.get(f"stacks/{stack['id']}/uninstall/"), delete_data)
    if dry_run:
        return DONE
    body = {"delete_data": delete_data, "confirm": confirm} if delete_data else {}
    body |= {"delete_data_later": True, "confirm": confirm} if delete_data_later else {}
    operation = client.uninstall(f"stacks/{stack['id']}/", body, stack.get("generation"))
    return output.follow(client, operation, wait, timeout, f"{stack['name']} is uninstalled.")


app.command("restore")(undo.restore_stack)


def _is_protected(client: Client, stack: Any) -> bool:
    return any(client.get(f"services/{member['id']}/").get("deletion_protection") for member in stack["members"])
