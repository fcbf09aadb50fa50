"""The pods, and their own ports, behind a port of a Kubernetes Service."""

from __future__ import annotations

from collections.abc import Iterable

from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.objects import mapping_at, mappings_at, number_at, text_at, value_at

LABEL = "kubernetes.io/service-name"  # of an EndpointSlice


def port_name(service: Object, port: int) -> str | None:
    """Return the name of a Kubernetes Service's port: "" if it is unnamed, None if the Service lacks the port."""
    found = (one for one in mappings_at(service, "spec", "ports") if number_at(one, "port") == port)
    return next((text_at(one, "name") for one in found), None)


def ready_pods(slices: Iterable[Object], name: str | None) -> list[tuple[str, int]]:
    """Return (pod, its own port) for each ready endpoint behind the port of this name, in order of their names."""
    found: dict[str, int] = {}
    for one in slices:
        number = next((number_at(p, "port") for p in mappings_at(one, "ports") if text_at(p, "name") == name), 0)
        for endpoint in mappings_at(one, "endpoints") if number else ():
            target = mapping_at(endpoint, "targetRef")
            if value_at(endpoint, "conditions", "ready") is not False and text_at(target, "kind") == "Pod":
                found[text_at(target, "name")] = number
    return sorted(found.items())
