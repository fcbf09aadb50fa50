"""Commands for one service on several clusters."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import completion, errors, output
from anywhere.cli.lib.client import Client, reference_of
from anywhere.cli.lib.completion import Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.values import Files, Jsons, SetFiles, Sets, Strings, ValueOptions
from anywhere.cli.lib.waiting import Timeout, Wait, WaitForEnd

app = typer.Typer(no_args_is_help=True)
Source = Annotated[
    str, typer.Option("--from", metavar="CLUSTER", help="The cluster of the reference copy; by default the oldest.",
                      autocompletion=completion.clusters)
]  # fmt: skip
Target = Annotated[str, typer.Option("--cluster", help="The cluster.", autocompletion=completion.clusters)]


def _oldest(client: Client, name: str, cluster: str, namespace: str) -> Any:
    """Return the oldest copy of this name; services that are no copies of each other are ambiguous, as elsewhere."""
    found = client.namesakes("service", name, cluster, namespace)
    if len({(row["namespace"], reference_of(row["package"])) for row in found}) == 1:
        return min(found, key=lambda row: row["created_at"])
    return client.service(name, cluster, namespace)


@app.command("list")
def list_copies(name: ServiceName, source: Source = "", namespace: Namespace = "") -> None:
    """Show a service on all its clusters, and its last staged change."""
    client = connected()
    service = _oldest(client, name, source, namespace)
    found = client.get(f"services/{service['id']}/copies/")
    if output.options.json:
        output.document(found)
        return
    rows = [
        (one["cluster"]["name"], one["version"], output.verdict(one),
         ", ".join(field["path"] or field["what"] for field in one["differences"]), one["health"]["reason"])
        for one in found["results"]
    ]  # fmt: skip
    columns = ("CLUSTER", "VERSION", "HEALTH", "DIFFERS IN", "")
    output.table(columns, rows, f"{service['name']} cannot have copies. {found['refusal']}")
    if change := found["change"]:
        operation = change["operation"]
        cause = (operation["error"] or {}).get("title", "")
        output.out.print(Text(f"{operation['summary']}: {operation['state']}. {cause}".rstrip()), soft_wrap=True)
        for verb in ("continue", "undo"):
            if change[f"can_{verb}"]:
                output.out.print(
                    Text(f"{verb.capitalize()} it: anywhere copies {verb} {service['name']}{output.here()}")
                )


@app.command("add")
def add(
    name: ServiceName,
    cluster: Target,
    source: Source = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Install a service on another cluster, with the same version, values and secrets."""
    client = connected()
    service = _oldest(client, name, source, namespace)
    return output.follow(client, client.post(f"services/{service['id']}/copies/", {"cluster": cluster}), wait, timeout)


@app.command("change")
def change(
    name: ServiceName,
    clusters: Annotated[
        list[str] | None, typer.Option("--cluster", help="Only on this cluster. Repeatable; gives the order.")
    ] = None,
    namespace: Namespace = "",
    plan: Annotated[str, typer.Option(help="The new plan.")] = "",
    version: Annotated[str, typer.Option(help="The new version.")] = "",
    files: Files = None,
    sets: Sets = None,
    strings: Strings = None,
    jsons: Jsons = None,
    set_files: SetFiles = None,
    watch: Annotated[
        int, typer.Option(metavar="SECONDS", help="How long each copy must stay healthy before the next one.")
    ] = 60,
    wait: WaitForEnd = False,
    timeout: Timeout = 3600,
) -> int:
    """Change the copies one after the other. One that is not healthy is rolled back, and the change stops."""
    client = connected()
    service = _oldest(client, name, "", namespace)
    body: dict[str, Any] = {key: value for key, value in (("plan", plan), ("version", version)) if value}
    options = ValueOptions(files, sets, strings, jsons, set_files)
    given = options.read(lambda: client.form(reference_of(service["package"]), version or service["version"]))
    if given is not None:
        body["values"] = given
    if not body:
        raise errors.nothing_to_change("--plan, --version, -f or --set")
    body |= {"clusters": clusters or [], "watch_seconds": watch}
    return output.follow(client, client.act(service, "copies/change", body), wait, timeout)


def _request(verb: str, name: str, namespace: str, wait: bool, timeout: float) -> int:
    client = connected()
    service = _oldest(client, name, "", namespace)
    return output.follow(client, client.post(f"services/{service['id']}/copies/{verb}/"), wait, timeout)


@app.command("continue")
def continue_change(
    name: ServiceName, namespace: Namespace = "", wait: WaitForEnd = False, timeout: Timeout = 3600
) -> int:
    """Continue a change that has stopped."""
    return _request("continue", name, namespace, wait, timeout)


@app.command("undo")
def undo(name: ServiceName, namespace: Namespace = "", wait: WaitForEnd = False, timeout: Timeout = 3600) -> int:
    """Roll back the copies that have the last change, except those that were changed manually since."""
    return _request("undo", name, namespace, wait, timeout)
