"""`anywhere clusters monitoring`: the Prometheus that stores a cluster's metrics."""

from __future__ import annotations

import re
from shlex import quote
from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.completion import ClusterName
from anywhere.cli.lib.errors import DONE
from anywhere.cli.lib.session import connected

PLACE = re.compile(r"(?P<namespace>[^/:]+)/(?P<service>[^/:]+):(?P<port>[0-9]{1,5})")


def monitoring(
    name: ClusterName,
    install: Annotated[bool, typer.Option("--install", help="Install Prometheus in the namespace monitoring.")] = False,
    use: Annotated[
        str | None, typer.Option(metavar="NAMESPACE/SERVICE:PORT", help="Use an existing Prometheus.")
    ] = None,
    forget: Annotated[
        bool, typer.Option("--forget", help="Stop using the Prometheus set with --use. Nothing is uninstalled.")
    ] = False,
    wait: Annotated[bool, output.wait_option("Wait until it is installed.")] = True,
    timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 600,
) -> int:
    """Show the monitoring of a cluster, install it, or use an existing Prometheus."""
    if install + (use is not None) + forget > 1:
        raise errors.monitoring_options_conflict()
    endpoint = None if use is None else _endpoint(use)
    client = connected()
    address = f"clusters/{client.cluster(name)['id']}/monitoring/"
    if install:
        return output.follow(client, client.post(address, {}), wait, timeout)
    if endpoint:
        answer = client.save("POST", address, {"endpoint": endpoint})
    else:
        answer = client.save("DELETE", address, None, {"endpoint": None}) if forget else client.get(address)
    output.result(answer, _describe(name, answer))
    return DONE


def _endpoint(text: str) -> dict[str, Any]:
    found = PLACE.fullmatch(text)
    if found is None:
        raise errors.not_a_prometheus_address(text)
    return {**found.groupdict(), "port": int(found["port"])}


def _place(endpoint: dict[str, Any]) -> str:
    return f"{endpoint['namespace']}/{endpoint['service']}:{endpoint['port']}"


def _describe(name: str, answer: dict[str, Any]) -> str:
    command = f"anywhere clusters monitoring {quote(name)}"
    lines = [f"Monitoring of {name}: {answer['state'].replace('_', ' ')}", answer["detail"]]
    if answer["endpoint"]:
        lines.append(f"Prometheus: {_place(answer['endpoint'])}")
    if answer["state"] == "not_installed":
        lines.append(f"Install it: {command} --install")
    lines += [f"Use an existing one: {command} --use {_place(one)}" for one in answer["found"]]
    return "\n".join(filter(None, lines))
