"""Chooses a package's probe, and judges what it answered. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from http import HTTPStatus
from typing import Any

from anywhere.clusters.rules.access import LABELS
from anywhere.kubernetes import kinds
from anywhere.kubernetes.health import DEGRADED, FAILED, HEALTHY, Health
from anywhere.kubernetes.health.scheduling import MAINTENANCE
from anywhere.kubernetes.objects import Raw, mapping_at, value_at
from catalog.rules.values import fill_in
from services.core.rules.procedures import commands
from services.core.rules.values import conditions

CHECK_KINDS = ("probe", "test")  # operations that ask a service and change nothing
SECONDS = 20  # as the schema of package.yaml says
NOT_PROBED_EXIT_CODES = (77, 126, 127)  # the command declines; a shell cannot run or find a program
WARNING_EXIT_CODE = 75  # the server works, but its use keeps a client out: it is full, say
PLUGIN_POLICIES = ("CiliumClusterwideNetworkPolicy", "GlobalNetworkPolicy")  # the second is Calico's
MIN_RECHECK, MAX_RECHECK = timedelta(seconds=10), timedelta(minutes=2)
MAINTENANCE_RECHECK = timedelta(seconds=40)  # as often as the probe repeats in the cluster
QUOTED = 280  # characters of a log's line
_EXCEPTION = re.compile(r"(Error|Exception)\b|^panic:|\b(ERROR|FATAL|CRITICAL)\b|\[error\]|Invalid HTTP_HOST")
_END_OF_TRACE = re.compile(r"\s{1,9}(at|from|\.\.\.) |\S{1,300}:\d{1,6}:in |\(See full trace|Node\.js v")
_NAMED_EXCEPTION = re.compile(r"^(Caused by: )?[\w.$]*(Error|Exception|DisallowedHost)\b.*: ")
_HOST = re.compile(r"[A-Za-z0-9.:-]+")
_NOT_REACHED = re.compile(
    r"time[d ]*out|did not end|no reply|resol(v|ution)|translate host|connection refused|(not|failed to) connect",
    re.IGNORECASE,
)


class ProbeState(StrEnum):
    """How a probe ended."""

    PASSED = "passed"
    FAILED = "failed"
    WARNING = "warning"  # it failed, but the package does not require it
    UNKNOWN = "unknown"  # the portal could not ask
    IDLE = "idle"  # nothing is meant to answer


@dataclass(frozen=True)
class ProbeResult:
    """The result of one probe. Its texts are redacted; with `is_final`, asking again at once would not help."""

    state: ProbeState
    message: str = ""
    pod: str = ""
    lines: Sequence[str] = ()
    is_final: bool = False
    may_be_blocked: bool = False  # it got no answer, and a network policy could be why

    @property
    def verdict(self) -> str:
        """Return the verdict that it gives a service whose pods are ready; "" if it found no problem."""
        return {ProbeState.FAILED: FAILED, ProbeState.WARNING: DEGRADED}.get(self.state, "")


def declared(definition: Mapping[str, Any], values: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Return the first entry of `probe` whose condition matches; None if the generic probe applies."""
    return next(iter(conditions.in_force(definition.get("probe"), values)), None)


def command_of(entry: Mapping[str, Any], release: str, namespace: str, values: Mapping[str, Any]) -> list[str]:
    """Return the program and its arguments. Values are filled in last, so that their text is never expanded."""
    place = commands.CommandContext(release, namespace, ())
    (task,) = commands.tasks("probe", [{"title": "", "pods": "one", "command": entry["command"]}], place)
    return [fill_in(argument, values) for argument in task.command]


def path_of(entry: Mapping[str, Any], values: Mapping[str, Any]) -> str:
    """Return the path of an HTTP probe; the values in it may begin or end with a slash."""
    return re.sub(r"/+", "/", "/" + fill_in(entry.get("path", ""), values))


def host_of(entry: Mapping[str, Any], values: Mapping[str, Any]) -> str:
    """Return the Host header of an HTTP probe; frameworks that check it usually accept localhost."""
    host = fill_in(entry.get("host", ""), values)
    return host if _HOST.fullmatch(host) else "localhost"


def is_answer(entry: Mapping[str, Any], status: int) -> bool:
    """Return whether an HTTP status passes the probe."""
    return status < HTTPStatus.BAD_REQUEST or status in entry.get("accept", ())


def http_problem(path: str, status: int, body: str, exception: str) -> str:
    """Return the sentence about a refused request: with the body if that is short and no page, and the log's error."""
    quoted = " ".join(body.split())
    quoted = f": {quoted}" if 0 < len(quoted) <= 160 and not quoted.startswith("<") else ""  # noqa: PLR2004
    logged = f" Its log says: {exception}" if exception else ""
    return f"GET {path} answers {status}{quoted.rstrip('.')}.{logged}"


def last_exception(lines: Sequence[str]) -> str:
    """Return the last line of a log that names an exception, else the last that reports an error, else ""."""
    found = (line for pattern in (_NAMED_EXCEPTION, _EXCEPTION) for line in reversed(lines) if pattern.search(line))
    return _cut(next(found, ""))


def last_line(lines: Sequence[str]) -> str:
    """Return the last line of a log, short enough to quote."""
    return _cut(lines[-1])


def _cut(line: str) -> str:
    """Return the start of a line, cut between words: a part of a secret would not be recognized."""
    line = line.strip()
    return line if len(line) <= QUOTED else f"{line[:QUOTED].rpartition(' ')[0]} …"


def last_words(lines: Sequence[str]) -> str:
    """Return the last line of a program that has failed; if that ends a stack trace, the exception above it."""
    return (_END_OF_TRACE.match(lines[-1]) and last_exception(lines)) or lines[-1]


def is_network_problem(message: str) -> bool:
    """Return whether a command's words are those of dropped or rejected packets, as a network policy causes them."""
    return bool(_NOT_REACHED.search(message))


def restricts_egress(policy: Raw, pod: Raw) -> bool:
    """Return whether a NetworkPolicy may keep a pod from its own namespace, which the portal's own never do."""
    if LABELS.items() <= mapping_at(policy, "metadata", "labels").items():
        return False
    wanted = mapping_at(policy, "spec", "podSelector", "matchLabels")
    is_selected = wanted.items() <= mapping_at(pod, "metadata", "labels").items()
    return is_selected and "Egress" in (value_at(policy, "spec", "policyTypes") or ())


def selects(selector: Mapping[str, str], workload: Raw) -> bool:
    """Return whether a Service's selector matches a workload's pods, apart from the labels that Kubernetes adds."""
    labels = mapping_at(kinds.pod_template(workload) or {}, "metadata", "labels")
    given = {key: value for key, value in selector.items() if not key.startswith("statefulset.kubernetes.io/")}
    return given.items() <= labels.items()


def with_problem(health: Health, verdict: str, reason: str) -> Health:
    """Return the health that objects give, made worse by the problem that the last probe found."""
    is_worse = (
        health.verdict == HEALTHY or health.code == MAINTENANCE or (health.verdict, verdict) == (DEGRADED, FAILED)
    )
    if not verdict or not is_worse:
        return health
    return Health(verdict, "probe.failed" if verdict == FAILED else "probe.warning", reason)


def recheck_after(unhealthy_for: timedelta) -> timedelta:
    """Return when to ask a failing service again: the longer it has failed, the later."""
    return min(max(unhealthy_for / 4, MIN_RECHECK), MAX_RECHECK)
