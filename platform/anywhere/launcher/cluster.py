"""Connects the cluster of a kubeconfig context with the script that `anywhere clusters join --run` runs."""

from __future__ import annotations

import itertools
import json
import os
import shutil
import socket
import tempfile
from pathlib import Path
from shlex import quote
from typing import Any
from urllib.parse import urlsplit

from anywhere.cli.clusters.joining import run_script
from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import CliError
from anywhere.launcher.contexts import KubeContext, name_for
from anywhere.launcher.paths import Home
from anywhere.launcher.preparation import STATE
from anywhere.lib.installation import ROOT

CONNECT_SECONDS, OPERATION_SECONDS = 10, 600


def connect(client: Client, context: KubeContext, home: Home) -> str:
    """Connect the cluster unless its connection works, and return its name; raise CliError with the cause."""
    key, known = _key(context), home.read_json(STATE).get("clusters", {})
    clusters = list(client.pages(f"{client.org}clusters/"))
    former = next((one for one in clusters if one["id"] == known.get(key) and one["state"] == "registered"), None)
    check_reachable(context)
    if former and _works(client, former):
        return str(former["name"])
    # Under a free name, the portal recognizes a cluster that it has already, and renews an expired credential.
    taken = {one["name"] for one in clusters if one["state"] != "failed"}
    wanted = name_for(context.name)
    names = itertools.chain([wanted], (f"{wanted}-{number}" for number in itertools.count(2)))
    joined = _join(client, context, home, next(name for name in names if name not in taken))
    home.write_json(STATE, home.read_json(STATE) | {"clusters": known | {key: joined}})
    return str(client.get(f"clusters/{joined}/")["name"])


def was_connected(context: KubeContext, home: Home) -> bool:
    """Return whether an earlier start has connected the context."""
    return _key(context) in home.read_json(STATE).get("clusters", {})


def _key(context: KubeContext) -> str:
    return f"{context.name} {context.server}"


def check_reachable(context: KubeContext) -> None:
    """Raise CliError when nothing accepts connections at the API server's address: kubectl would retry for minutes."""
    if context.cluster.get("proxy-url") or os.environ.get("HTTPS_PROXY") or os.environ.get("https_proxy"):
        return
    try:
        url = urlsplit(_server(context) if "://" in context.server else f"https://{context.server}")
        port = url.port or (80 if url.scheme == "http" else 443)
        socket.create_connection((url.hostname, port), CONNECT_SECONDS).close()
    except (OSError, ValueError) as error:
        raise CliError(
            f"Its API server {context.server} is unreachable: {getattr(error, 'strerror', None) or error}",
            "Check that the cluster is running and that this machine can reach it, then start Anywhere again.",
        ) from None


def _works(client: Client, cluster: dict[str, Any]) -> bool:
    operation = client.post(f"clusters/{cluster['id']}/refresh/", {})
    return bool(output.watch(client, operation, OPERATION_SECONDS)["state"] == "succeeded")


def _join(client: Client, context: KubeContext, home: Home, name: str) -> str:
    """Run the script for the context, and return the id of the cluster."""
    path = _path_with_programs(context, home, name)
    invitation = client.post(f"{client.org}clusters/join/", {"name": name})
    address = f"{client.org}clusters/join/{invitation['id']}/"
    with tempfile.TemporaryDirectory(dir=home.run) as folder:
        selection = Path(folder, "kubeconfig")
        selection.write_text(json.dumps(_selection(context)), encoding="utf-8")
        files = os.pathsep.join(map(str, (selection, *context.files)))
        run_script(client, invitation, {**os.environ, "KUBECONFIG": files, "PATH": path})
    seen = client.get(address)
    if not seen["operation"]:
        client.call("DELETE", address)
        if (seen["refusal"] or {}).get("code") == "cluster.already_registered":
            return str(seen["refusal"]["cluster"])
        raise CliError("The cause is shown above", "Correct it, then start Anywhere again.")
    operation = output.watch(client, client.operation(seen["operation"]), OPERATION_SECONDS)
    if operation["state"] != "succeeded":
        error = operation["error"] or {"title": f"The operation is {operation['state']}"}
        raise CliError(error["title"], error.get("detail", ""))
    return str(operation["subject"]["id"])


def _path_with_programs(context: KubeContext, home: Home, name: str) -> str:
    """Return a PATH with the programs of the script; the kubectl that came with Helm is the last choice."""
    path = os.pathsep.join([os.environ.get("PATH", os.defpath), str(home.bin), str(ROOT / ".anywhere" / "bin")])
    if missing := [program for program in ("kubectl", "curl") if not shutil.which(program, path=path)]:
        raise CliError(
            f"{' and '.join(missing)} cannot be found on PATH",
            "Install what is missing, then start Anywhere again. If the kubeconfig has a token or a client "
            f"certificate, this works too: anywhere clusters add {name} --kubeconfig {quote(str(context.files[0]))} "
            f"--context {quote(context.name)}",
        )
    return path


def _selection(context: KubeContext) -> dict[str, Any]:
    """Return a kubeconfig that selects the context when it is merged first, so that the user's files stay unchanged."""
    selection: dict[str, Any] = {"apiVersion": "v1", "kind": "Config", "current-context": context.name}
    authority = context.cluster.get("certificate-authority-data")
    if _server(context) != context.server and authority:
        cluster = {"server": _server(context), "certificate-authority-data": authority}
        selection["clusters"] = [{"name": context.cluster_name, "cluster": cluster}]
    return selection


def _server(context: KubeContext) -> str:
    """Return the API server's URL. k3d writes 0.0.0.0 for this machine, which the portal refuses."""
    return context.server.replace("://0.0.0.0:", "://127.0.0.1:")
