"""Connecting a cluster by a command that runs where kubectl works."""

from __future__ import annotations

import shutil
import subprocess
import time
from collections.abc import Mapping
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import DONE, FAILED, INTERRUPTED, TIMED_OUT
from anywhere.cli.lib.session import connected

POLL_SECONDS = 1.0


def join(
    name: Annotated[
        str,
        typer.Argument(
            help="The cluster's name; an existing cluster whose credential has expired gets a new credential."
        ),
    ],
    namespace: Annotated[str, typer.Option(help="Restrict the access to one namespace.")] = "",
    replace: Annotated[
        bool, typer.Option("--replace", help="Replace the credential of the existing cluster, even if it is valid.")
    ] = False,
    agent: Annotated[
        bool, typer.Option("--agent", help="Use an agent, even if the portal can reach the cluster directly.")
    ] = False,
    agent_proxy: Annotated[str, typer.Option(help="The HTTP proxy through which the agent reaches the portal.")] = "",
    agent_no_proxy: Annotated[str, typer.Option(help="Hosts that bypass the proxy.")] = "",
    agent_ca: Annotated[str, typer.Option(help="A file with the CA of the portal's certificate, for the agent.")] = "",
    run: Annotated[bool, typer.Option("--run", help="Run the command here, with this machine's kubectl.")] = False,
    wait: Annotated[bool, output.wait_option("Wait until the cluster is connected.")] = True,
    timeout: Annotated[float, typer.Option(help="Maximum time to wait, in seconds.")] = 1800,
) -> int:
    """Connect a cluster with one command that uses your kubectl.

    It supports every authentication method of kubectl. With --json and without --run, it prints the command and does
    not wait.
    """
    client = connected()
    given: dict[str, Any] = (
        {"cluster": client.cluster(name)["id"]} if replace else {"name": name, "namespace": namespace}
    )
    options = {"proxy": agent_proxy, "no_proxy": agent_no_proxy}
    if agent_ca:
        options["ca"] = files.read(agent_ca, "The CA cannot be read")
    given |= {"agent": agent, "agent_options": {key: value for key, value in options.items() if value}}
    invitation = client.post(f"{client.org}clusters/join/", given)
    if run:
        if not run_script(client, invitation):
            client.call("DELETE", f"{client.org}clusters/join/{invitation['id']}/")
            return FAILED
    elif output.options.json:
        output.document(invitation)
        return DONE
    else:
        output.err.print("Run this where kubectl can access the cluster. It can be used once, within 30 minutes:")
        output.out.print(Text(invitation["command"]), soft_wrap=True)
    if not wait:
        return DONE
    until = time.monotonic() + timeout
    operation = output.watch(client, _wait_for_join(client, invitation, until), max(until - time.monotonic(), 1))
    if operation["state"] != "succeeded":
        if output.options.json:
            output.document(operation)
        return output.ended(operation)
    cluster = client.get(f"clusters/{operation['subject']['id']}/")
    output.result(cluster, f"{cluster['name']} is connected. Install something: anywhere catalog search")
    return DONE


def run_script(client: Client, invitation: dict[str, Any], environment: Mapping[str, str] | None = None) -> bool:
    """Run the script with this machine's shell and return whether it succeeded; its messages go to standard error."""
    shell = shutil.which("sh")
    if shell is None:
        raise errors.shell_missing()
    script = client.http.get(_script_url(client, invitation["command"])).text
    return subprocess.run([shell], input=script, text=True, env=environment, check=False).returncode == 0


def _script_url(client: Client, command: str) -> str:
    """Return the script's URL on the signed-in server."""
    code = command.partition("/join/")[2].split(" ")[0].strip("'")
    return f"{client.config.server.rstrip('/')}/join/{code}"


def _wait_for_join(client: Client, invitation: dict[str, Any], until: float) -> dict[str, Any]:
    """Wait for the cluster to join and return its registration operation; print each new refusal meanwhile."""
    refusal = None
    try:
        while time.monotonic() < until:
            seen = client.get(f"{client.org}clusters/join/{invitation['id']}/")
            if seen["operation"]:
                return dict(client.operation(seen["operation"]))
            if seen["state"] != "waiting":
                raise errors.join_ended(invitation["name"], seen["state"])
            if seen["refusal"] and seen["refusal"] != refusal:
                refusal = seen["refusal"]
                output.problem(refusal)
            time.sleep(POLL_SECONDS)
    except KeyboardInterrupt:
        raise errors.join_waits("Stopped waiting", INTERRUPTED) from None
    raise errors.join_waits("Timed out", TIMED_OUT)
