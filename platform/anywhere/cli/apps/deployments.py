"""Commands for deployments, and for the settings of builds."""

from __future__ import annotations

import os
import time
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.apps.variables import assignments
from anywhere.cli.lib import errors, files, output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait

app = typer.Typer(no_args_is_help=True)


@app.command("list")
def list_deployments(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """List the last 50 deployments."""
    client = connected()
    deployments = client.get(f"services/{client.service(name, cluster, namespace)['id']}/deployments/")["results"]
    if output.options.json:
        output.document(deployments)
        return
    rows = [
        (str(one["number"]), one["state"], one["commit"][:7], one["requested_by"] or one["trigger"],
         output.age(one["created_at"]), one["problem"] or one["message"])
        for one in deployments
    ]  # fmt: skip
    output.table(("NUMBER", "STATE", "COMMIT", "BY", "AGE", ""), rows, f"Nothing was built for {name}.")


@app.command("log", hidden=True)
@app.command("logs")
def log(
    name: ServiceName,
    number: Annotated[int, typer.Argument(help="The deployment; the newest by default.", min=0)] = 0,
    follow: Annotated[bool, typer.Option("--follow", "-f", help="Follow the log until the build ends.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Print the log of a build."""
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/deployments/"
    number = number or next((one["number"] for one in client.get(address, limit=1)["results"]), 1)
    lines: list[str] = []
    while True:
        part = client.get(f"{address}{number}/log/", after=len(lines))
        lines += part["lines"]
        for line in () if output.options.json else part["lines"]:
            output.out.print(Text(line), soft_wrap=True)
        if part["is_complete"] or not follow:
            break
        time.sleep(1)
    if output.options.json:
        output.document(part | {"lines": lines})


@app.command("rollback")
def roll_back(
    name: ServiceName,
    number: Annotated[int, typer.Argument(help="The deployment; by default the previous successful one.")] = 0,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Roll back to the image of a deployment and the settings that it last ran with."""
    client = connected()
    service = client.service(name, cluster, namespace)
    deployments = client.pages(f"services/{service['id']}/deployments/")
    worked = {one["number"]: one for one in deployments if one["revision"]}
    live = next((key for key, one in worked.items() if one["state"] == "live"), float("inf"))
    last = (service["operation"] or {}).get("id")
    if any(one["operation"] == last and not one["revision"] for one in deployments):
        live += 1  # after a failed deployment, the way back is to the live one
    chosen = worked.get(number or max((key for key in worked if key < live), default=0))
    if chosen is None:
        detail = f"Choose one that was live. See: anywhere deployments list {name}{output.here()}"
        raise errors.CliError("There is no such deployment to roll back to", detail, errors.REFUSED)
    return output.follow(client, client.act(service, "rollback", {"revision": chosen["revision"]}), wait, timeout)


@app.command("on-push")
def on_push(
    name: ServiceName,
    webhook: Annotated[bool | None, typer.Option(help="Use a webhook of the git host; prints its secret.")] = None,
    poll: Annotated[bool | None, typer.Option(help="Poll the git host every minute.")] = None,
    renew_secret: Annotated[bool, typer.Option("--renew-secret", help="Replace the webhook's secret.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Show or set whether a push deploys the app."""
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/deploy-on-push/"
    changes = {key: value for key, value in (("webhook", webhook), ("poll", poll)) if value is not None}
    state = client.call("PUT", address, changes) if changes else client.get(address)
    if webhook or renew_secret:
        state |= client.post(f"{address}secret/", {"renew": renew_secret})
    _show(
        state, Webhook=state["webhook_url"] if state["webhook"] else "off", Secret=state.get("secret"),
        Polling="on" if state["poll"] else "off", Problem=state["problem"],
    )  # fmt: skip


@app.command("settings")
def build_settings(
    registry: Annotated[str | None, typer.Option(help="Such as ghcr.io/acme. Empty: a registry service.")] = None,
    username: Annotated[str | None, typer.Option(help="The user of the registry.")] = None,
    password_stdin: Annotated[
        bool, typer.Option("--password-stdin", help="Read its password, or that of --login, from standard input.")
    ] = False,
    insecure: Annotated[bool | None, typer.Option(help="Push by plain HTTP, or with any certificate.")] = None,
    mirror: Annotated[str | None, typer.Option(help="The registry from which builds read base images.")] = None,
    variable: Annotated[
        list[str] | None, typer.Option(help="For all builds: NAME=VALUE, or NAME from your environment.")
    ] = None,
    unset: Annotated[list[str] | None, typer.Option(help="A variable to remove.")] = None,
    memory_gib: Annotated[int | None, typer.Option(help="The memory limit of a build.")] = None,
    disk_gib: Annotated[int | None, typer.Option(help="The disk that a build requests of its node. 0: none.")] = None,
    allow_public: Annotated[
        bool | None, typer.Option(help="Push also to a repository that can be read without a login.")
    ] = None,
    ca: Annotated[str | None, typer.Option(help="A file of your own CA certificates, in PEM. Empty: none.")] = None,
    proxy: Annotated[
        str | None, typer.Option(help="The proxy's URL; - reads one with a login from standard input. Empty: none.")
    ] = None,
    no_proxy: Annotated[str | None, typer.Option(help="The hosts that bypass the proxy, comma-separated.")] = None,
    login: Annotated[
        str, typer.Option(metavar="USER@HOST", help="A login for pulling images; needs --password-stdin.")
    ] = "",
    logout: Annotated[list[str] | None, typer.Option(help="A host whose login for pulling is removed.")] = None,
) -> None:
    """Show or change how the organization builds, and its CA certificates, proxy and registry logins."""
    client = connected()
    user, _, host = login.rpartition("@")
    if login and not (user and password_stdin):
        raise errors.CliError("The login is incomplete", "Give --login USER@HOST --password-stdin.", errors.REFUSED)
    if (proxy == "-" and password_stdin) or (login and username):
        raise errors.CliError(
            "Standard input can hold only one secret", "Set each with its own command.", errors.REFUSED
        )
    password = files.read("-", "The password cannot be read") if password_stdin else None
    logins = {host: {"username": user, "password": password}} if login else {}
    texts = [f"{text}={os.environ[text]}" if text in os.environ else text for text in variable or ()]
    given = {
        "registry": registry, "username": username, "insecure": insecure, "mirror": mirror, "memory_gib": memory_gib,
        "password": None if login else password, "logins": {**dict.fromkeys(logout or ()), **logins} or None,
        "disk_gib": disk_gib, "allow_public": allow_public, "no_proxy": no_proxy,
        "ca": ca and files.read(ca, "The certificates cannot be read"),
        "proxy": files.read_password() if proxy == "-" else proxy,
        "variables": {**dict.fromkeys(unset or ()), **assignments(texts, "--variable")} or None,
    }  # fmt: skip
    address, changes = f"{client.org}build-settings/", {key: one for key, one in given.items() if one is not None}
    state = client.call("PUT", address, changes) if changes else client.get(address)
    services = ", ".join(f"{one['name']} on {one['cluster']}" for one in state["services"])
    _show(
        state, Registry=state["registry"] or services or "none. Set --registry, or install the package registry.",
        User=state["username"], Mirror=state["mirror"], Variables=", ".join(state["variable_names"]),
        Memory=f"{state['memory_gib']} GiB", Disk=f"{state['disk_gib']} GiB" if state["disk_gib"] else "",
        Public="allowed" if state["allow_public"] else "", Authorities=str(state["ca"].count("-BEGIN ") or ""),
        Proxy=state["proxy"], Direct=state["no_proxy"],
        Logins=", ".join(f"{one['username']}@{one['host']}" for one in state["pull_logins"]),
    )  # fmt: skip


def _show(document: Any, **facts: str | None) -> None:
    output.result(document, "\n".join(f"{label}: {text}" for label, text in facts.items() if text))
