"""A second real cluster.

$ANYWHERE_CLUSTER_TOOL starts that cluster: `TOOL --name second up` prints KUBECONFIG=PATH, `TOOL --name second down`
stops it. Its pods must reach the load balancers of the first one.
"""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Callable

Kubectl = Callable[..., str]


def _tool(*arguments: str) -> str:
    command = [*os.environ["ANYWHERE_CLUSTER_TOOL"].split(), "--name", "second", *arguments]
    return subprocess.run(command, check=True, timeout=300, capture_output=True, text=True).stdout


def second_kubeconfig() -> str:
    """Start what is missing of the cluster, and return the path of its kubeconfig."""
    (kubeconfig,) = re.findall(r"KUBECONFIG=(\S+)", _tool("up"))
    return kubeconfig


def stop_second(kubectl: Kubectl) -> None:
    """Delete what the tests have put on the cluster, with its volumes, and stop it."""
    try:
        # The portal's account stays, since the next module uses the same registration.
        made = ("namespaces", "-l", "app.kubernetes.io/managed-by=anywhere,app.kubernetes.io/name!=anywhere")
        kubectl("--kubeconfig", second_kubeconfig(), "delete", *made, "--timeout=60s", check=False)
    finally:
        _tool("down")
