"""Map Helm's error output to gateway errors."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass

from anywhere.helm.errors import ChartTooHeavy, HelmFailed, InvalidChart, RefusedByChart, ReleaseBusy
from anywhere.helm.process import ProcessResult
from anywhere.kubernetes.errors import (
    AgentDisconnected,
    Conflict,
    Forbidden,
    GatewayError,
    Invalid,
    NotFound,
    QuotaExceeded,
    TimedOut,
    TlsFailed,
    Unauthorized,
    Unreachable,
)
from anywhere.lib import redact

MAX_DETAIL = 1500

_KLOG = re.compile(r"[IWE]\d{4} ")  # klog lines such as E1127 09:30:00.1 …, about APIs unrelated to the release
_NOISE = ("WARNING:", "level=", "time=", "walk.go", "Use --debug", "warning: ", "coalesce.go")


@dataclass(frozen=True)
class ErrorRule:
    """Maps a pattern in Helm's output to an error. `retryable`: the same call may succeed later without user action."""

    pattern: re.Pattern[str]
    error: type[GatewayError]
    code: str | None
    retryable: bool
    outcome_unknown: bool


def _rule(
    pattern: str,
    error: type[GatewayError],
    code: str | None = None,
    *,
    retryable: bool = False,
    outcome_unknown: bool = False,
) -> ErrorRule:
    return ErrorRule(re.compile(pattern, re.I), error, code, retryable, outcome_unknown)


# The first matching rule wins.
RULES = (
    _rule(r"release: not found|revision \d+ (for .* )?(was )?not found", NotFound, code="release.not_found"),
    _rule(r"another operation \(install/upgrade/rollback\) is in progress", ReleaseBusy),
    _rule(r"\"sh\.helm\.release\.v1\.[^\"]+\" already exists", ReleaseBusy),  # another Helm process won the race
    _rule(r"values don't meet the specifications of the schema", InvalidChart, code="chart.values_refused"),
    _rule(r"execution error at \(", RefusedByChart),
    _rule(r"violates PodSecurity", Invalid, code="cluster.pod_security"),
    _rule(r"exceeded quota", QuotaExceeded),
    _rule(r"admission webhook|denied the request", Invalid, code="cluster.admission_refused"),
    _rule(
        r"invalid ownership metadata|cannot be imported into the current release|cannot re-?use a name",
        Conflict,
        code="release.owned_by_other",
    ),
    _rule(r"conflict(s)? (occurred|with)|Apply failed with \d+ conflict", Conflict, code="release.field_conflict"),
    _rule(r"namespaces \"[^\"]+\" not found", NotFound, code="cluster.no_namespace"),
    _rule(r"because it is being terminated", Conflict, code="cluster.namespace_terminating", retryable=True),
    _rule(
        r"no matches for kind|resource mapping not found|could not find the requested resource",
        Invalid,
        code="cluster.unknown_kind",
    ),
    _rule(
        r"updates to .* are forbidden|is immutable|may not change once set|cannot change roleRef",
        Invalid,
        code="cluster.immutable_field",
    ),
    _rule(r"x509:|certificate signed by unknown authority|certificate is (not )?valid", TlsFailed),
    _rule(r"cluster's agent", AgentDisconnected, retryable=True, outcome_unknown=True),
    _rule(
        r"connection refused|no route to host|i/o timeout|network is unreachable|connection reset|unexpected EOF"
        r"|client connection lost|TLS handshake timeout|cluster unreachable|etcdserver|no such host|\bEOF\b"
        r"|server is currently unable|broken pipe|apiserver not ready|service unavailable",
        Unreachable,
        retryable=True,
        outcome_unknown=True,
    ),
    _rule(r"Unauthorized|must be logged in|asked for the client to provide credentials", Unauthorized),
    _rule(r"hooks? failed|failed (pre|post)-|BackoffLimitExceeded", HelmFailed, code="helm.hook_failed"),
    _rule(
        r"timed out waiting|context deadline exceeded|client rate limiter Wait",
        TimedOut,
        code="helm.timed_out",
        retryable=True,
        outcome_unknown=True,
    ),
    _rule(r"context canceled|signal: killed|interrupt", HelmFailed, code="helm.interrupted", outcome_unknown=True),
    _rule(r"is forbidden|forbidden:", Forbidden),
    _rule(
        r"execution error|parse error|failed to render|template:|error calling|YAML parse error"
        r"|error converting YAML|chart requires kubeVersion|Chart\.ya?ml|error validating data|cannot load values"
        r"|unable to build kubernetes objects",
        InvalidChart,
    ),
    _rule(
        r"is invalid:|Invalid value|unknown field|strict decoding|typed patch object|to proper version"
        r"|cannot be handled as",
        Invalid,
    ),
    _rule(r"already exists", Conflict, code="cluster.already_exists"),
    _rule(r"Conflict|the object has been modified", Conflict, retryable=True),
    _rule(r"not found", NotFound),
    _rule(r"server-side apply failed for object|failed to (create|patch) resource", Invalid),
)
_WHERE = re.compile(r"^execution error at \(([^()]+:\d+):\d+\):\s*")  # prefix of a chart's `fail` message
_LEAD = re.compile(r"^(Error: )?((INSTALLATION|UPGRADE|ROLLBACK) FAILED: )?", re.M)


def error_from_result(ended: ProcessResult, secrets: Iterable[str] = ()) -> GatewayError:
    """Return the error for a failed helm call, with secrets redacted from its detail."""
    stderr = ended.stderr.decode("utf-8", "replace")
    if ended.code < 0:
        if ended.is_over_limit:
            return HelmFailed("Helm exceeded its CPU time limit.", code="helm.over_limit", outcome_unknown=True)
        killed_detail = f"Helm was killed by signal {-ended.code}, perhaps because the machine had no memory left."
        return HelmFailed(killed_detail, code="helm.killed", outcome_unknown=True)
    message = "\n".join(line for line in stderr.splitlines() if not _KLOG.match(line)).strip() or stderr
    detail = redact.text(_last_message(message), secrets, limit=MAX_DETAIL)
    if "out of memory" in stderr or "cannot allocate memory" in stderr:
        return ChartTooHeavy("Rendering this chart takes more memory than Helm may use.")
    for rule in RULES:
        if rule.pattern.search(message):
            unknown = rule.outcome_unknown
            error = rule.error(detail, code=rule.code, retryable=rule.retryable, outcome_unknown=unknown)
            if isinstance(error, InvalidChart) and (where := _WHERE.match(_whole_message(message))):
                error.place = where[1]
            return error
    return HelmFailed(detail or f"Helm exited with code {ended.code}.", outcome_unknown=True)


def _last_message(stderr: str) -> str:
    return _WHERE.sub("", _whole_message(stderr))


def _whole_message(stderr: str) -> str:
    everything = [line for line in stderr.splitlines() if line.strip()]
    lines = [line for line in everything if not line.startswith(_NOISE)] or everything
    start = max((index for index, line in enumerate(lines) if line.startswith("Error: ")), default=0)
    return _LEAD.sub("", " ".join(line.strip() for line in lines[start:])).strip()
