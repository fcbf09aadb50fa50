"""Errors of calls to systems outside the portal; `retryable` is the whole retry policy."""

from __future__ import annotations

from typing import Any

from anywhere.lib.errors import AppError


class GatewayError(AppError):
    """A call to a cluster or to Helm failed.

    `retryable`: the same call may work later. `outcome_unknown`: the call was sent and the answer is missing, so
    whether it was done has to be read from the cluster before anything is sent again. `whose`: who can fix it.
    """

    code = "cluster.fault"
    http_status = 502
    title = "The cluster request failed"
    whose = "cluster"

    def __init__(self, detail: str = "", *, retryable: bool | None = None, outcome_unknown: bool = False, **kw: Any):
        super().__init__(detail, **kw)
        if retryable is not None:
            self.retryable = retryable
        self.outcome_unknown = outcome_unknown


class Unreachable(GatewayError):
    """Nothing answers at the cluster's address, or the connection broke."""

    code = "cluster.unreachable"
    http_status = 503
    title = "The cluster cannot be reached"
    retryable = True


class AgentDisconnected(Unreachable):
    """The cluster is reached through its agent, which is not connected now."""

    code = "cluster.agent_away"
    title = "The cluster's agent is not connected"


class TimedOut(GatewayError):
    """The call did not finish within its timeout."""

    code = "cluster.timed_out"
    http_status = 504
    title = "The cluster took too long to answer"
    retryable = True


class CommandTimedOut(TimedOut):
    """A command in a container timed out and may still be running. `output` is the end of its output."""

    code = "command.timed_out"
    title = "The command took too long"
    retryable = False

    def __init__(self, detail: str = "", *, output: str = "", **kw: Any):
        super().__init__(detail, **kw)
        self.output = output


class Throttled(GatewayError):
    """The cluster throttles requests, even after retries with backoff."""

    code = "cluster.throttled"
    http_status = 503
    title = "The cluster is too busy"
    retryable = True


class TlsFailed(GatewayError):
    """The server's certificate is not the one this cluster was connected with."""

    code = "cluster.tls_failed"
    title = "The cluster's certificate is not trusted"


class ClusterAddressRefused(GatewayError):
    """The cluster's name resolves to an address the portal does not connect to."""

    code = "cluster.address_refused"
    title = "The portal does not connect to this address"


class Unauthorized(GatewayError):
    """The cluster does not accept the credential."""

    code = "cluster.unauthorized"
    title = "The cluster does not accept the credential"


class Forbidden(GatewayError):
    """The credential may not do this."""

    code = "cluster.forbidden"
    title = "The credential lacks this permission"


class NotFound(GatewayError):
    """The object, or its kind, is not there."""

    code = "cluster.not_found"
    http_status = 404
    title = "Not found in the cluster"


class Conflict(GatewayError):
    """The object exists already, changed meanwhile, or a field belongs to another manager."""

    code = "cluster.conflict"
    http_status = 409
    title = "Something else changed this object"
    retryable = True  # except when the object already exists or has another owner: see `helm.error_rules.RULES`


class Invalid(GatewayError):
    """The cluster refuses the object: a wrong field, a policy, a quota."""

    code = "cluster.invalid"
    http_status = 422
    title = "The cluster rejected this object"
    whose = "yours"


class QuotaExceeded(Invalid):
    """The object would exceed the namespace's quota."""

    code = "cluster.quota_exceeded"
    whose = "cluster"
    title = "The namespace's quota is exceeded"


class BadResponse(GatewayError):
    """The response is not a valid response of a Kubernetes API server."""

    code = "cluster.bad_response"
    title = "The response is not from a Kubernetes API server"


class TooLarge(GatewayError):
    """The answer exceeds the portal's size limit."""

    code = "cluster.too_large"
    title = "The cluster's answer is too large"


class Stopped(GatewayError):
    """The portal aborted the call: the operation was cancelled, or its lease was lost."""

    code = "operation.stopped"
    http_status = 409
    title = "The operation was stopped"
