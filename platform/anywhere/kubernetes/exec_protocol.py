"""The Kubernetes exec protocol: its channels and the exit code.

This module imports no client, so that a process that only watches does not have to load one.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from anywhere.kubernetes.errors import BadResponse, GatewayError, Invalid, NotFound
from anywhere.lib import redact

PROTOCOLS = ("v5.channel.k8s.io", "v4.channel.k8s.io")
STDOUT, STDERR, STATUS = 1, 2, 3
MAX_MESSAGE = 4 * 1024 * 1024
MAX_LINE = 1000
PING_SECONDS = 20.0
NOT_STARTED = ("executable file not found", "OCI runtime exec failed", "no such file or directory", "permission denied")


def exit_code_of(data: bytes) -> int:
    """Return the exit code in the server's last message; raise an error if the command did not run."""
    try:
        status = json.loads(data)
    except (ValueError, RecursionError) as exc:
        raise BadResponse("The server did not report the command's exit status.") from exc
    if not isinstance(status, Mapping):
        raise BadResponse("The server did not report the command's exit status.")
    if status.get("status") == "Success":
        return 0
    code = _exit_code(status)
    if code is not None:
        return code
    raise _not_run(redact.text(str(status.get("message") or "The command was not run."), limit=MAX_LINE))


def _exit_code(status: Mapping[str, Any]) -> int | None:
    if status.get("reason") != "NonZeroExitCode":
        return None
    causes = (status.get("details") or {}).get("causes") or []
    code = next((str(cause.get("message")) for cause in causes if cause.get("reason") == "ExitCode"), "")
    return int(code) if code.lstrip("-").isdigit() else 1


def _not_run(message: str) -> GatewayError:
    if any(reason in message for reason in NOT_STARTED):
        return Invalid(message, code="command.not_started")
    if "not found" in message:
        return NotFound(message)
    return GatewayError(message, code="command.not_run", retryable=True, outcome_unknown=True)
