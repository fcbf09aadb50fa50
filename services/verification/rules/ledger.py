"""The ledger: a client that writes numbers while a service is disturbed. Its pod, and what its record shows."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from importlib.resources import files
from itertools import pairwise
from typing import Any

from anywhere.kubernetes.objects import mapping_at, mappings_at
from services.backups.rules import jobs
from services.backups.rules.jobs import Mount, Object

SCRIPT = files("services.verification.rules").joinpath("ledger.sh").read_text()
LABEL, CONTAINER = "anywhere/ledger-of", "ledger"
SILENCE_SECONDS = 10
# A check begins at a random distance above the previous one, so that no read can guess its numbers. Those of all checks
# stay below 2**31, which is the limit of Kafka's test producer and of some awks.
LEAST_GAP, ALL_GAPS = 1_000_000, 2_000_000_000
UNACKNOWLEDGED = 100_000  # how far a writer may get beyond its last acknowledged number
Record = Sequence[tuple[float, int]]  # when each number was acknowledged
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def command(verb: str) -> list[str]:
    """Return the command for a verb of ledger.sh."""
    return ["sh", "-c", SCRIPT, "ledger.sh", verb]


def gaps(checks: int) -> range:
    """Return how far above the previous one each of so many checks may begin."""
    return range(LEAST_GAP, ALL_GAPS // checks)


def mount_of(pods: Iterable[Object], container: str) -> Mount | None:
    """Return the image, user and nodes of the first container with this name, or of the very first."""
    found = ((pod, one) for pod in pods for one in mappings_at(pod, "spec", "containers"))
    for pod, one in found:
        if container in ("", one["name"]):
            return Mount(image=one["image"], labels={}, pod=jobs.settings_of(pod, one), claim={})
    return None


def pod(declared: Mapping[str, Any], mount: Mount, binding: str, first: int | None, not_on: str = "") -> Object:
    """Return the pod that writes from `first` upward, or without that only reads; it gets nothing but the binding."""
    variables = {
        "HOME": "/tmp", "SCRIPT": declared.get("text", ""), "WRITE": declared["write"], "READ": declared["read"],  # noqa: S108
        "FIRST": str(first or 0), "SILENCE": str(int(declared.get("silenceSeconds", SILENCE_SECONDS))),
    }  # fmt: skip
    words = [word.replace("$", "$$") for word in command("write" if first else "idle")]  # or Kubernetes expands them
    container = jobs.container_of(CONTAINER, declared.get("image", mount["image"]), words, mount)
    container["env"] = [{"name": name, "value": text.replace("$", "$$")} for name, text in variables.items()]
    container["volumeMounts"][0] = {"name": "data", "mountPath": "/binding", "readOnly": True}
    spec = jobs.pod_of(mount, {"secret": {"secretName": binding}}, container)
    spec |= {"volumes": spec["volumes"][:2], "terminationGracePeriodSeconds": 1}
    if not_on:
        elsewhere = {"key": "metadata.name", "operator": "NotIn", "values": [not_on]}
        terms = mappings_at(mapping_at(spec, "affinity", "nodeAffinity", _REQUIRED), "nodeSelectorTerms") or [{}]
        terms = [{**term, "matchFields": [*term.get("matchFields", ()), elsewhere]} for term in terms]
        spec["affinity"] = {"nodeAffinity": {_REQUIRED: {"nodeSelectorTerms": terms}}}
    return spec


def record_of(text: str) -> Record:
    """Return the record that the verb stop has printed."""
    return [(float(at), int(number)) for at, number in re.findall(r"(?m)^([0-9]+\.[0-9]+) ([0-9]{1,18})$", text)]


def numbers_of(text: str) -> set[int]:
    """Return the numbers that a package's read has printed."""
    return set(map(int, re.findall(r"(?m)^[ \t]*([0-9]{1,18})[ \t\r]*$", text)))


def figures(record: Record, earlier: Collection[int], stored: set[int]) -> dict[str, Any]:
    """Return the figures of a check. What `earlier` checks had acknowledged can be lost in this one too."""
    own = {number for _, number in record}
    pause = max((later - at for (at, _), (later, _) in pairwise(record)), default=0)
    return {"acknowledged": len(own), "lost": len((own | set(earlier)) - stored), "pause_seconds": round(pause, 1)}


def count_unwritten(stored: Iterable[int], spans: Collection[tuple[int, int]]) -> int:
    """Return how many numbers no writer can have stored. A span is a check's first and last acknowledged number."""
    return sum(not any(first <= number <= last + UNACKNOWLEDGED for first, last in spans) for number in stored)


def as_ranges(numbers: Iterable[int]) -> list[list[int]]:
    """Return numbers as [first, last] of each run, which is shorter to store."""
    ranges: list[list[int]] = []
    for number in sorted(set(numbers)):
        if ranges and ranges[-1][1] == number - 1:
            ranges[-1][1] = number
        else:
            ranges.append([number, number])
    return ranges


def of_ranges(ranges: Iterable[Sequence[int]]) -> set[int]:
    """Return the numbers that `as_ranges` was given."""
    return {number for first, last in ranges for number in range(first, last + 1)}


def described(found: Mapping[str, Any]) -> str:
    """Return the figures of a check as words."""
    return f"{found['acknowledged']} acknowledged, {found['lost']} lost, longest pause {found['pause_seconds']} s"
