"""The role and lag that a service's pods report, queried on demand in their containers within a few seconds."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.errors import CommandTimedOut, Forbidden, GatewayError
from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.objects import is_condition_true
from anywhere.lib import redact
from anywhere.lib.log_context import ContextPool
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import ownership

ANSWER_SECONDS = 4.0  # for one probe in one pod
TOTAL_SECONDS = 10.0  # for all probes
MAX_CONNECTIONS = 8
MAX_NODES = 64  # pods that are probed; further pods are only listed


def read_nodes(service: Service) -> list[dict[str, Any]]:
    """Return [{name, component, title, ready, node, zone, role, lag, problem}]; empty for packages without nodes.

    `role` and `lag` ({value, unit}) are None if the package has no such probe or the pod does not answer; `problem`
    then says why it did not.
    """
    entries = service.version.definition.get("nodes") or []
    if not entries:
        return []
    zones = {n["name"]: n.get("zone") or "" for n in (service.cluster.inventory or {}).get("nodes") or []}
    ends = time.monotonic() + TOTAL_SECONDS
    most = 0 if service.cluster.is_practice else MAX_NODES  # there are no containers to ask
    with open_cluster(access_of(service.cluster)) as gateways, ContextPool(MAX_CONNECTIONS) as pool:
        ownership.check_owner(gateways.helm, service)
        targets = [(entry, CommandTarget.of(gateways.kubernetes, service, entry["component"])) for entry in entries]
        found = [(entry, target, pod) for entry, target in targets for pod in target.all()]
        probes = [
            pool.submit(_ask, target, pod, entry, ends) if number < most else None
            for number, (entry, target, pod) in enumerate(found)
        ]
        return [
            {**_row(entry, pod, zones), **(answer.result() if answer else _no_answer())}
            for (entry, _, pod), answer in zip(found, probes, strict=True)
        ]


def _row(entry: Mapping[str, Any], pod: Object, zones: Mapping[str, str]) -> dict[str, Any]:
    node = str((pod.get("spec") or {}).get("nodeName") or "")
    return {
        "name": pod["metadata"]["name"], "component": entry["component"], "title": entry["title"],
        "ready": is_condition_true(pod, "Ready"), "node": node, "zone": zones.get(node, ""),
    }  # fmt: skip


def _no_answer(problem: str = "") -> dict[str, Any]:
    return {"role": None, "lag": None, "problem": problem}


def _ask(target: CommandTarget, pod: Object, entry: Mapping[str, Any], ends: float) -> dict[str, Any]:
    if not target.is_running(pod):
        return _no_answer("It is not running.")
    answer = _no_answer()
    for what in ("role", "lag"):
        if not (probe := entry.get(what)):
            continue
        seconds = min(ANSWER_SECONDS, ends - time.monotonic())
        if seconds <= 0:
            return {**answer, "problem": "It was not queried: the others took too long."}
        try:
            ran = target.run(pod, probe["command"], seconds)
        except CommandTimedOut:
            return {**answer, "problem": f"It did not report its {what} within {seconds:.0f} seconds."}
        except Forbidden:
            return {**answer, "problem": failures.exec_forbidden().detail}
        except GatewayError as exc:
            return {**answer, "problem": redact.text(exc.detail, target.secrets, 200)}
        output = " ".join(ran.lines).split()
        if ran.exit_code or not output:
            return {**answer, "problem": f"It did not report its {what}: {' '.join(output)[-200:] or 'no output'}"}
        answer[what] = output[0][:40] if what == "role" else _lag(output[0], probe["unit"])
    return answer


def _lag(output: str, unit: str) -> dict[str, Any] | None:
    try:
        return {"value": float(output), "unit": unit}
    except ValueError:
        return None
