"""Notices an app that listens elsewhere than where its requests arrive, long before its startup probe gives up."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import GatewayError, Stopped
from anywhere.kubernetes.health import Cause
from anywhere.kubernetes.health.pods import CHANGE
from anywhere.kubernetes.objects import Raw, elapsed, mappings_at, name_of, number_at, text_at, value_at
from anywhere.lib.times import parse_time
from anywhere.operations.run import Run
from services.core.models import Service

GRACE_SECONDS = 5
SOCKETS = ("cat", "/proc/net/tcp", "/proc/net/tcp6")
FIRST_RANDOM_PORT = 32768
_LISTENER = re.compile(r"(?m)^ *\d+: ([0-9A-F]{8,32}):([0-9A-F]{4}) \S+ 0A ")
_LOOPBACK = re.compile(r"(0{16}FFFF0000)?\w{6}7F|0{24}01000000")  # each word of an address has its bytes reversed


@dataclass(frozen=True)
class StartingApp:
    """The container of an app that has not passed its startup probe."""

    pod: Raw
    container: Raw
    status: Raw
    port: int

    @property
    def was_given_up(self) -> bool:
        """Return whether its last run had all the time that the probe allows."""
        began, ended = (
            parse_time(value_at(self.status, "lastState", "terminated", key)) for key in ("startedAt", "finishedAt")
        )
        probe = self.container["startupProbe"]
        seconds = (number_at(probe, "failureThreshold") - 1) * number_at(probe, "periodSeconds")
        return bool(began and ended) and elapsed(ended, began) >= seconds


def starting_apps(service: Service, pods: Sequence[Raw]) -> Iterator[StartingApp]:
    """Yield the starting containers that were given a PORT, and that share their pod's ports with no sidecar."""
    for pod in pods:
        containers, statuses = mappings_at(pod, "spec", "containers"), mappings_at(pod, "status", "containerStatuses")
        is_alone = len(containers) == len(statuses) == 1 and not mappings_at(pod, "spec", "initContainers")
        if not is_alone or statuses[0].get("started") or value_at(pod, "metadata", "deletionTimestamp"):
            continue
        given = {text_at(one, "name"): text_at(one, "value") for one in mappings_at(containers[0], "env")}
        if "startupProbe" in containers[0] and given.get("PORT", "").isdecimal():
            if "build" in service.version.definition:
                yield StartingApp(pod, containers[0], statuses[0], int(given["PORT"]))


def check(run: Run, gateways: Gateways, service: Service, app: StartingApp, now: datetime) -> Cause | None:
    """Warn once; return a cause only after a whole start has failed, since an app may open another port first."""
    began = parse_time(value_at(app.status, "state", "running", "startedAt"))
    if not began or elapsed(now, began) < GRACE_SECONDS:
        return None
    pod, container = name_of(app.pod), text_at(app.container, "name")
    try:
        sockets = gateways.kubernetes.run(service.namespace, pod, SOCKETS, container=container, seconds=5).output
    except Stopped:
        raise
    except GatewayError:  # the image has no `cat`, or the portal may not run commands
        return None
    if not (why := problem(sockets, app.port)):
        return None
    if run.checkpoint.get("wrong_port") != why:
        run.save_checkpoint(wrong_port=why)
        run.log(why, level="warning", step="settle")
    if not app.was_given_up:
        return None
    title = "The app listens on the wrong address or port"
    return Cause("container.wrong_port", title, why, "yours", "Pod", pod, container, next=(CHANGE,), certain=True)


def problem(sockets: str, port: int) -> str:
    """Return what to change, given the kernel's tables of sockets; "" if the port is open, or none is yet."""
    found = {(int(number, 16), bool(_LOOPBACK.fullmatch(address))) for address, number in _LISTENER.findall(sockets)}
    others = sorted((is_local, number) for number, is_local in found if number < FIRST_RANDOM_PORT)
    if (port, False) in found or not (others or (port, True) in found):
        return ""
    is_local, number = (True, port) if (port, True) in found else others[0]
    if is_local:
        return (
            f"The app listens on localhost:{number}, where no request can reach it. Make it listen on 0.0.0.0 and"
            " $PORT."
        )
    return (
        f"The app listens on the port {number}, and its requests arrive at {port}. Make it read $PORT, or set its port"
        f" in its settings or with --port {number}."
    )
