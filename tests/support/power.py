"""Switching the nodes and the API server of the test cluster off and on, by the command in $ANYWHERE_CLUSTER_TOOL."""

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from kubernetes import client, config

IS_KIND = "kind-cluster" in os.environ.get("ANYWHERE_CLUSTER_TOOL", "")
FALLBACK_METRIC = "1000"


def turn(*arguments: str) -> None:
    """Run the tool with `api off|on`, `disks on|off` or `node off|on|cut|heal NAME`."""
    tool = os.environ.get("ANYWHERE_CLUSTER_TOOL", "")
    assert tool, "Set ANYWHERE_CLUSTER_TOOL to a command that takes `api off|on` and `node off|on|cut|heal NAME`."
    if arguments[1] in ("off", "cut"):
        assert "PYTEST_XDIST_WORKER" not in os.environ, "This would hit the other worker's test: mark yours `alone`."
    if arguments[:2] == ("node", "off"):
        _keep_routes(arguments[2])
    subprocess.run([*tool.split(), *arguments], check=True, timeout=120, stdout=subprocess.DEVNULL)


@contextmanager
def off(kind: str, name: str = "") -> Iterator[None]:
    """Switch the API server or a node off, and always on again."""
    rest = [name] if name else []
    turn(kind, "off", *rest)
    try:
        yield
    finally:
        turn(kind, "on", *rest)


@contextmanager
def cloud_disks() -> Iterator[None]:
    """Give new claims volumes as a cloud's: of a fixed size and zone, and a power cut loses what was not synced.

    On kind they keep its own volumes, which are bound to a node.
    """
    if IS_KIND:
        yield
        return
    turn("disks", "on")
    try:
        yield
    finally:
        turn("disks", "off")


def _keep_routes(node: str) -> None:
    """Add a fallback for each route of this host through a node; it stays while the node is off.

    If the tool removes the route to a node's pods, traffic that clients still send to them goes to the default gateway.
    With the fallback it gets no response, as in a real network. The fallback is removed with the cluster's interface.
    """
    api = client.CoreV1Api(config.new_client_from_config(os.environ["KUBECONFIG"]))
    address = next(one.address for one in api.read_node(node).status.addresses if one.type == "InternalIP")
    routes = subprocess.run(["ip", "-json", "route", "show", "via", address], check=True, capture_output=True).stdout
    for route in json.loads(routes):
        subprocess.run(["ip", "route", "replace", route["dst"], "via", address, "metric", FALLBACK_METRIC], check=True)
