"""Detects container restarts from changes in a pod's status, without keeping extra state."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

from anywhere.kubernetes.health_inputs import Kept
from anywhere.kubernetes.objects import mapping_at, mappings_at, number_at, text_at
from anywhere.lib.times import format_time


def restarts(before: Kept | None, pod: Kept) -> list[dict[str, Any]]:
    """Return an event, shaped like a Kubernetes Event, for each container that restarted since `before`.

    Without `before`, only the last restart is reported, if the pod's status still shows it. A restart always gets the
    same id, however often it is detected.
    """
    known = {text_at(one, "name"): one for one in mappings_at(before or {}, "status", "containerStatuses")}
    found = []
    for status in mappings_at(pod, "status", "containerStatuses"):
        name, count = text_at(status, "name"), number_at(status, "restartCount")
        ended = mapping_at(status, "lastState", "terminated")
        since = number_at(known[name], "restartCount") if name in known else max(count - 1, 0) if ended else count
        if count > since:
            found.append(_event(pod, name, count, count - since, ended))
    return found


def _event(pod: Kept, container: str, number: int, times: int, ended: Mapping[str, Any]) -> dict[str, Any]:
    meta, code = pod["metadata"], number_at(ended, "exitCode")
    reason = text_at(ended, "reason")
    how = f" after it exited with code {code}" if ended else ""
    why = f" ({reason})" if reason not in ("", "Error", "Completed") else ""
    return {
        "metadata": {"uid": f"{meta.get('uid')}/{number}/{container}"},
        "type": "Normal" if ended and code == 0 else "Warning",
        "reason": reason or "Restarted",
        "message": f"Container {container} was restarted{how}{why}.",
        "lastTimestamp": ended.get("finishedAt") or format_time(datetime.now(UTC), numeric_offset=True),
        "count": times,
        "involvedObject": {"kind": "Pod", "name": meta["name"]},
    }
