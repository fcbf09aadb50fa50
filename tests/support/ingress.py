"""The address of a cluster's ingress controller, read from the status of an Ingress that it serves."""

from collections.abc import Callable

from tests.support.waiting import wait_for

STATUS = "-o=jsonpath={.items[*].status.loadBalancer.ingress[*]['ip','hostname']}"


def gateway(kubectl: Callable[..., str], namespace: str, seconds: float = 60) -> str:
    """Return the IP address or host name of a namespace's Ingress; fail when it gets none in time."""
    what = f"an address of the ingress of {namespace}"
    return wait_for(lambda: kubectl("-n", namespace, "get", "ingress", STATUS).split(), what, seconds)[0]
