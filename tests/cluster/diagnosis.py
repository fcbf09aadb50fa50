"""What a person would look at first after a failure on the cluster."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress

from kubernetes import client, config
from urllib3.exceptions import HTTPError

LINES = 20  # of the warnings, and of each log
SECONDS = 10


def describe_cluster(kubeconfig: str) -> str:
    """Return the machine's load, the pods, the logs of containers that do not work, and the latest warnings."""
    try:
        api = client.CoreV1Api(config.new_client_from_config(kubeconfig))
        return "\n".join([f"load {os.getloadavg()[0]:.1f}", *_pods(api), *_warnings(api)])
    except (client.ApiException, config.ConfigException, HTTPError) as error:
        return f"It does not answer: {error}"


def _pods(api: client.CoreV1Api) -> Iterator[str]:
    for pod in api.list_pod_for_all_namespaces(_request_timeout=SECONDS).items:
        name, namespace = pod.metadata.name, pod.metadata.namespace
        phase = "Terminating" if pod.metadata.deletion_timestamp else pod.status.phase
        yield f"{namespace}/{name}: {phase} on {pod.spec.node_name}"
        if phase in ("Terminating", "Succeeded"):
            continue
        for state in [*(pod.status.init_container_statuses or ()), *(pod.status.container_statuses or ())]:
            if state.restart_count or not state.ready:
                yield f"  {state.name}: {'ready' if state.ready else 'not ready'}, {state.restart_count} restarts"
                with suppress(client.ApiException, HTTPError):  # it has not started, or its node is off
                    log = api.read_namespaced_pod_log(
                        name, namespace, container=state.name, tail_lines=LINES,
                        _preload_content=False, _request_timeout=SECONDS,
                    )  # fmt: skip
                    yield from (f"    {line}" for line in log.data.decode(errors="replace").splitlines())


def _warnings(api: client.CoreV1Api) -> Iterator[str]:
    events = api.list_event_for_all_namespaces(field_selector="type=Warning", _request_timeout=SECONDS).items
    for event in sorted(events, key=lambda one: one.last_timestamp or one.metadata.creation_timestamp)[-LINES:]:
        yield f"{event.metadata.namespace}/{event.involved_object.name}: {event.reason}: {event.message}"
