"""The steps of a move, how long it interrupts, and what cannot be taken along. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal
from urllib.parse import urlsplit

from anywhere.kubernetes.objects import Raw, kind_of, name_of
from services.core.rules.apply.carry import Transfer

Method = Literal["standby", "volumes", "install"]
Part = Literal["prepare", "stop", "copy", "start", "remove", "resume", "discard"]
BYTES_A_SECOND = 50 * 2**20  # assumed, for reading a volume and for restoring it
PROMOTION_SECONDS, STOP_SECONDS, JOB_SECONDS, START_SECONDS = 45, 10, 10, 60
_REMOVE = {"remove": "Uninstall {name} on {source}"}
_STOP_AND_START = {"stop": "Stop {name} on {source}", "start": "Start {name} on {target}", **_REMOVE}
TITLES: dict[Method, dict[str, str]] = {
    "standby": {"prepare": "Create a standby of {name}", "start": "Promote {name} on {target}", **_REMOVE},
    "volumes": {"prepare": "Copy {name} while it runs", "copy": "Copy the last changes of {name}", **_STOP_AND_START},
    "install": _STOP_AND_START,
}
_GROUPS_WITHOUT_DATA = ("k8s.io", "cert-manager.io", "traefik.io", "istio.io", "route.openshift.io")
_KINDS_WITHOUT_DATA = ("ServiceMonitor", "PodMonitor", "PrometheusRule")


def steps(methods: Sequence[Method]) -> list[tuple[Part, int]]:
    """Return (part, place) of each step, for services that come before those that are bound to them."""
    places = range(len(methods))
    order: dict[Part, range] = {
        "prepare": places, "stop": places[::-1], "copy": places, "start": places, "remove": places[::-1]
    }  # fmt: skip
    return [(part, place) for part in order for place in order[part] if part in TITLES[methods[place]]]


def interruption(method: Method, size: int, start_seconds: float | None) -> int:
    """Return the seconds that one service adds to the interruption."""
    if method == "standby":
        return PROMOTION_SECONDS
    copying = 2 * (JOB_SECONDS + size / BYTES_A_SECOND) if method == "volumes" else 0
    return round(STOP_SECONDS + copying + (START_SECONDS if start_seconds is None else start_seconds))


def is_local(endpoint: str) -> bool:
    """Return whether an address is the name of a Kubernetes Service."""
    labels = (urlsplit(endpoint).hostname or "").split(".")
    return labels[2:] == ["svc"] or (labels[2:3] == ["svc"] and labels[-1] == "local")


def transfer(method: Method) -> Transfer:
    """Return the kind of transfer by which a package's `carry` knows a method."""
    return "promotion" if method == "standby" else "move"


def unmovable(manifest: Sequence[Raw]) -> list[str]:
    """Return the objects that may run pods or hold data outside the release's workloads and claims."""
    return [f"{kind_of(obj)} {name_of(obj)}" for obj in manifest if _may_hold_data(obj)]


def _may_hold_data(obj: Raw) -> bool:
    group = str(obj.get("apiVersion")).rpartition("/")[0]
    is_custom = "." in group and not any(f".{group}".endswith(f".{known}") for known in _GROUPS_WITHOUT_DATA)
    return kind_of(obj) in ("Pod", "PersistentVolume") or (is_custom and kind_of(obj) not in _KINDS_WITHOUT_DATA)
