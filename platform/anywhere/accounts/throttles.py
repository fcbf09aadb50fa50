"""Throttling of failed sign-ins: after a few failures, each further failure lengthens the wait.

Failures are counted per account and IP address, so other people behind the same address do not have to wait. An account
also has a limit across all addresses, which does not apply to addresses it has signed in from before: guessing from
many addresses is slow, and the owner is not locked out at their usual address.
"""

from __future__ import annotations

import hashlib
import logging
import time
from collections.abc import Callable
from dataclasses import dataclass

from django.core.cache import cache
from django.http import HttpRequest
from redis.exceptions import RedisError
from rest_framework.request import Request
from rest_framework.throttling import BaseThrottle

from anywhere.accounts.errors import too_many_attempts

logger = logging.getLogger(__name__)
KNOWN_SECONDS = 30 * 24 * 3600
FAILURE_SECONDS = 3600  # seconds after the last failure
MAX_WAIT = 900


@dataclass(frozen=True)
class FailureLimit:
    """The number of failures allowed without a wait, and the first wait; each further failure doubles the wait."""

    free: int
    first_wait: int

    def wait(self, failures: int) -> int:
        """Return the seconds to wait after this number of failures."""
        beyond = failures - self.free
        return 0 if beyond <= 0 else min(self.first_wait * 2 ** min(beyond - 1, 20), MAX_WAIT)


PER_ADDRESS = FailureLimit(free=5, first_wait=5)
ALL_ADDRESSES = FailureLimit(free=20, first_wait=60)
WRONG_CODES = FailureLimit(free=10, first_wait=5)


def _with_fallback[T](ask: Callable[[], T], otherwise: T) -> T:
    """Return the result of a cache call; if the cache is down, log it and let sign-in continue unthrottled."""
    try:
        return ask()
    except RedisError, OSError:
        logger.warning("throttle.cache_unavailable")
        return otherwise


class CodeAttempts:
    """Counts the wrong one-time codes of one kind from one IP address."""

    def __init__(self, request: Request | HttpRequest, kind: str) -> None:
        ip = BaseThrottle().get_ident(request) or "unknown"  # type: ignore[arg-type]  # it only reads META
        self.name = f"{kind}:wrong:{ip}"

    def wait(self) -> int:
        """Return the seconds until the address may retry."""
        return _seconds_left([self.name])

    def wrong(self) -> None:
        """Count a wrong code."""
        _with_fallback(lambda: _count(self.name, WRONG_CODES), None)


def _seconds_left(names: list[str]) -> int:
    until = max(_with_fallback(lambda: cache.get_many([f"{name}:until" for name in names]), {}).values(), default=0)
    return max(0, int(until - time.time()) + 1) if until else 0


def _count(name: str, limit: FailureLimit) -> None:
    cache.add(name, 0, FAILURE_SECONDS)
    try:
        failures = cache.incr(name)
    except ValueError:  # the key expired between add and incr
        return
    cache.touch(name, FAILURE_SECONDS)
    if wait := limit.wait(failures):
        cache.set(f"{name}:until", time.time() + wait, wait)


class Attempts:
    """Counts the attempts to sign in to one account from one IP address."""

    def __init__(self, request: Request, email: str, method: str = "password") -> None:
        ip = BaseThrottle().get_ident(request) or "unknown"
        account = hashlib.sha256(f"{method}:{email.strip().lower()}".encode()).hexdigest()[:32]
        self.here = f"sign-in:failed:{account}:{ip}"
        self.everywhere = f"sign-in:failed:{account}"
        self.known = f"sign-in:known:{account}:{ip}"

    def check(self) -> None:
        """Raise TooManyAttempts while the account is throttled."""
        names = [self.here]
        if not _with_fallback(lambda: cache.get(self.known), None):
            names.append(self.everywhere)
        if wait := _seconds_left(names):
            raise too_many_attempts(wait)

    def failed(self) -> None:
        """Count a failure, and throttle the account if it exceeds a limit."""
        for name, limit in ((self.here, PER_ADDRESS), (self.everywhere, ALL_ADDRESSES)):
            _with_fallback(lambda name=name, limit=limit: _count(name, limit), None)  # type: ignore[misc]

    def succeeded(self) -> None:
        """Reset the failures of this address, and record that it has signed in to the account."""
        _with_fallback(lambda: cache.delete_many([self.here, f"{self.here}:until"]), None)
        _with_fallback(lambda: cache.set(self.known, 1, KNOWN_SECONDS), None)
