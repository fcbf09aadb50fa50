"""Commands for the variables and configuration files of an app. A change restarts it, and builds nothing."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.apps.variables import TITLE, ConfigFiles, assignments, read_config_files
from anywhere.cli.lib import files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.errors import REFUSED, CliError
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait

app = typer.Typer(no_args_is_help=True)
KINDS = ("env", "secrets", "configFiles")


@app.command("list")
def list_variables(
    name: ServiceName,
    provided: Annotated[bool, typer.Option("--provided", help="The built-in ones and those of bindings.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """List the variables and configuration files. Secrets and files are masked."""
    client = connected()
    service = client.service(name, cluster, namespace)
    if provided:
        output.listing(
            client.get(f"services/{service['id']}/provided-variables/")["results"], ("NAME", "FROM"),
            lambda one: (one["name"], one["service"]["name"] if one["service"] else one["secret"] or "built in"),
            f"{name} has no bindings, or has not been deployed yet.",
        )  # fmt: skip
        return
    present = _present(client, service)
    found = [
        {"name": key, "value": value, "is_secret": kind != "env"}
        for kind in KINDS
        for key, value in present[kind].items()
    ]
    output.listing(
        sorted(found, key=lambda one: one["name"]), ("NAME", "VALUE"),
        lambda one: (one["name"], "••••" if isinstance(one["value"], dict) else one["value"]),
        f"{name} has no variables of its own. Set one: anywhere env set {name}{output.here()} NAME=VALUE",
    )  # fmt: skip


@app.command("set")
def set_variables(
    name: ServiceName,
    variables: Annotated[
        list[str] | None, typer.Argument(metavar="KEY=VALUE", help="'${PGHOST}' is that variable of a binding.")
    ] = None,
    secret: Annotated[str, typer.Option(help="The name of a secret, whose value is read from standard input.")] = "",
    config_files: ConfigFiles = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Set variables and configuration files. A variable that is a secret stays a secret."""
    given = assignments(variables or (), "Argument")
    if secret:
        given[secret] = files.read("-", "The secret cannot be read").replace("\r\n", "\n").rstrip("\n")
    texts = read_config_files(config_files or ())
    if not given and not texts:
        raise CliError(TITLE, "Give NAME=VALUE, --secret NAME, or --file PATH=LOCAL_FILE.", REFUSED)
    client = connected()
    service = client.service(name, cluster, namespace)
    present = _present(client, service)
    patch: dict[str, dict[str, str | None]] = {"configFiles": {**texts}} if texts else {}
    for key, value in given.items():
        patch.setdefault("secrets" if key == secret or key in present["secrets"] else "env", {})[key] = value
    if secret in present["env"]:
        patch.setdefault("env", {})[secret] = None
    return output.follow(client, client.call("PATCH", f"services/{service['id']}/", {"values": patch}), wait, timeout)


@app.command("unset")
def unset_variables(
    name: ServiceName,
    variables: Annotated[list[str], typer.Argument(metavar="KEY", help="Variables, secrets or paths of files.")],
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Remove variables and configuration files."""
    client = connected()
    service = client.service(name, cluster, namespace)
    present = _present(client, service)
    if unknown := [key for key in variables if not any(key in present[kind] for kind in KINDS)]:
        missing = unknown[0].partition("=")[0]
        detail = f"{name} has no variable or file {missing}. See: anywhere env list {name}{output.here()}"
        raise CliError("Nothing was removed", detail, REFUSED)
    patch = {kind: dict.fromkeys(keys) for kind in KINDS if (keys := present[kind].keys() & variables)}
    return output.follow(client, client.call("PATCH", f"services/{service['id']}/", {"values": patch}), wait, timeout)


def _present(client: Client, service: Any) -> dict[str, dict[str, Any]]:
    values = client.get(f"services/{service['id']}/values/")["values"]
    return {kind: values.get(kind) or {} for kind in KINDS}
