"""The address of a cluster's ingress controller, read from the status of an Ingress that it serves."""

import time
from collections.abc import Callable

STATUS = "-o=jsonpath={.items[*].status.loadBalancer.ingress[*]['ip','hostname']}"


def gateway(kubectl: Callable[..., str], namespace: str, seconds: float = 60) -> str:
    """Return the IP address or host name of a namespace's Ingress; fail when it gets none in time."""
    deadline = time.monotonic() + seconds
    while not (found := kubectl("-n", namespace, "get", "ingress", STATUS).split()):
        assert time.monotonic() < deadline, f"the ingress of {namespace} has no address within {seconds} s"
        time.sleep(0.5)
    return found[0]
