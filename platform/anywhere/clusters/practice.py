"""Practice clusters: the simulator that runs inside the portal, if the `practice` package is installed."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from types import ModuleType
from typing import Any

from django.conf import settings
from django.utils import timezone

from anywhere.clusters import errors
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules import kubeconfig
from anywhere.clusters.rules.kubeconfig_record import Kubeconfig
from anywhere.lib import installation
from anywhere.lib.addresses import AddressPolicy

FAULTS = ("image_pull", "quota", "crash_loop", "slow", "command", "lost_disk", "unreachable")
START_SECONDS = 30  # the portal takes requests before the simulator has started


def create() -> tuple[str, Kubeconfig]:
    """Return the id and kubeconfig of a new practice cluster; raise PracticeUnavailable without the simulator."""
    with _simulator() as client:
        deadline = time.monotonic() + START_SECONDS
        while not client.is_ready(settings.HOME) and time.monotonic() < deadline:
            time.sleep(0.2)
        made = client.create_cluster(settings.HOME)
    record = kubeconfig.parse(
        json.dumps(made.kubeconfig), now=timezone.now(), policy=AddressPolicy(allow_loopback=True)
    )
    return str(made.id), record


def delete(practice_id: str) -> None:
    """Delete a practice cluster and its contents; do nothing if the cluster or the simulator does not exist."""
    if not installation.has_practice():
        return
    with _simulator() as client:
        client.delete_cluster(settings.HOME, practice_id)


def read(practice_id: str) -> dict[str, Any]:
    """Return the settings of a practice cluster: {fail, ready_seconds}."""
    with _simulator() as client:
        return _shown(client.settings(settings.HOME, practice_id))


def is_set_to_fail(cluster: Cluster) -> bool:
    """Return whether this is a practice cluster that is currently set to simulate a failure."""
    with suppress(errors.PracticeUnavailable):
        return cluster.is_practice and read(cluster.practice_id)["fail"] is not None
    return False


def configure(practice_id: str, wanted: Mapping[str, Any]) -> dict[str, Any]:
    """Update the given settings of a practice cluster and return all its settings."""
    with _simulator() as client:
        return _shown(client.configure(settings.HOME, practice_id, **wanted))


def _shown(found: Mapping[str, Any]) -> dict[str, Any]:
    return {"fail": found.get("fail"), "ready_seconds": found.get("ready_seconds", 3.0)}


@contextmanager
def _simulator() -> Iterator[ModuleType]:
    if not installation.has_practice():
        raise errors.practice_not_installed()
    from practice import client

    try:
        yield client
    except (OSError, client.PracticeError) as error:
        raise errors.practice_not_responding() from error
