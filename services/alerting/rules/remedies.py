"""What a person can do about a failure of a service, by the code of its cause."""

from __future__ import annotations

from anywhere.kubernetes.health import images

REMEDIES = {
    "capacity": "Free resources on the cluster, add a node, or choose a smaller plan.",
    "container": "Read the service's logs: the last lines before the container stopped show why.",
    "container.out_of_memory": "Choose a larger plan, or raise the memory limit in the values.",
    "image": "Check that the registry answers and the image exists, then retry.",
    "image.rate_limited": images.WHY["image.rate_limited"],
    "placement": "Check the cluster's nodes: their taints, labels and volumes prevent the pods from being scheduled.",
    "pod": "Check the service's events, which name the pod and the node.",
    "quota": "Raise the quota of the namespace, or choose a smaller plan.",
    "release.missing": "Somebody removed the release from the cluster. Retry to install it again.",
    "objects.missing": "Somebody deleted parts of the service. Unless healing restores them, retry.",
    "role": "Bring the missing members back: the service's events name their pods and nodes.",
    "storage": "Check the service's volumes and the cluster's storage classes.",
    "workload.scaled_down": "Scale it back up, or set that size in the portal if it is intended.",
}
OTHER = "Open the service and check its logs and events."
EXPAND = "Expand the volume by raising its size in the values, or delete data."


def remedy(code: str) -> str:
    """Return what to do about a cause."""
    return REMEDIES.get(code) or REMEDIES.get(code.partition(".")[0], OTHER)


def expansion(service: str, path: str, size: str) -> str:
    """Return how to expand a volume whose size is the value at a path."""
    return (
        f"Expand the volume on the service's Overview, or run: anywhere services change {service} --set {path}={size}"
    )
