"""Chooses between the API server's two ways to a Service, its proxy and port forwarding, and remembers which works.

The proxy is faster, but connects from the control plane, which firewalls (as on EKS) and network policies block.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Hashable

from anywhere.kubernetes.errors import Forbidden, GatewayError, NotFound, TimedOut, Unreachable
from anywhere.kubernetes.responses import Answer

PROBE_SECONDS = 1.5  # for a proxy that is not known to work: a firewall drops packets without an answer
KEPT_SECONDS = 3600.0
NOT_REACHED = "error trying to reach service"  # the API server's words when it cannot connect to the pod
PROXY, FORWARD = "proxy", "forward"
Way = Callable[[float], Answer]  # sends the request with a time limit

_lock = threading.Lock()
_routes: dict[Hashable, tuple[str, float]] = {}


def send(service: Hashable, seconds: float, proxy: Way, forward: Way) -> Answer:
    """Return the response by the way that works; raise the proxy's error when port forwarding is not possible."""
    ends = time.monotonic() + seconds
    known, until = _routes.get(service, ("", 0.0))
    known = known if until > time.monotonic() else ""
    if known == FORWARD:
        try:
            return forward(seconds)
        except Forbidden:
            _remember(service, "")
    try:
        answer = proxy(seconds if known == PROXY else min(PROBE_SECONDS, seconds / 2))
    except (Forbidden, TimedOut, Unreachable) as error:
        if isinstance(error, Unreachable) and NOT_REACHED not in error.detail:
            raise
        _remember(service, "")
        if ends <= time.monotonic():
            raise
        return _send_instead(service, ends, proxy, forward, error)
    if known != PROXY:
        _remember(service, PROXY)
    return answer


def _send_instead(service: Hashable, ends: float, proxy: Way, forward: Way, error: GatewayError) -> Answer:
    try:
        answer, way = forward(ends - time.monotonic()), FORWARD
    except (Forbidden, NotFound, Unreachable) as second:
        if isinstance(error, Forbidden) and not isinstance(second, Forbidden):
            raise
        if not isinstance(error, TimedOut):
            raise error from None
        answer, way = proxy(ends - time.monotonic()), PROXY  # it may only have been slow
    _remember(service, way)
    return answer


def _remember(service: Hashable, way: str) -> None:
    now = time.monotonic()
    with _lock:
        for expired in [key for key, (_, until) in _routes.items() if until <= now]:
            del _routes[expired]
        _routes[service] = way, now + KEPT_SECONDS
