"""Node ports for tests that run side by side."""

from __future__ import annotations

import random

from kubernetes import client

from tests.support.workers import own_share

BLOCK = 10


def free_node_port(api: client.CoreV1Api) -> int:
    """Return the first of ten node ports that no Service uses, and that no other worker chooses."""
    services = api.list_service_for_all_namespaces().items
    used = {port.node_port for service in services for port in service.spec.ports or []}
    blocks = own_share(range(30100, 32600, BLOCK))
    return random.choice([first for first in blocks if used.isdisjoint(range(first, first + BLOCK))])
