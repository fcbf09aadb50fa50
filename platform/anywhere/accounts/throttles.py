"""Failed attempts to sign in: after a few, each further one takes longer to be allowed.

They are counted for one account at one address, so other people behind the same address do not have to wait.
Across all addresses an account has a limit too, which does not count where the account has signed in before: guessing
from many addresses is slow, and its owner is not locked out at home.
"""

from __future__ import annotations

import hashlib
import logging
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import TypeVar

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
T = TypeVar("T")


@dataclass(frozen=True)
class FailureLimit:
    """How many failures are free, and the wait after the first one that is not; each further one doubles it."""

    free: int
    first_wait: int

    def wait(self, failures: int) -> int:
        """Return the seconds to wait after so many failures."""
        beyond = failures - self.free
        return 0 if beyond <= 0 else min(self.first_wait * 2 ** min(beyond - 1, 20), MAX_WAIT)


PER_ADDRESS = FailureLimit(free=5, first_wait=5)
ALL_ADDRESSES = FailureLimit(free=20, first_wait=60)
WRONG_CODES = FailureLimit(free=10, first_wait=5)


def _with_fallback(ask: Callable[[], T], otherwise: T) -> T:
    """Return the cache's answer; without the cache signing in continues, unthrottled, and the log says so."""
    try:
        return ask()
    except (RedisError, OSError):
        logger.warning("throttle.cache_unavailable")
        return otherwise


class CodeAttempts:
    """The wrong one-time codes of a kind that came from one address."""

    def __init__(self, request: Request | HttpRequest, kind: str) -> None:
        ip = BaseThrottle().get_ident(request) or "unknown"  # type: ignore[arg-type]  # it reads META alone
        self.name = f"{kind}:wrong:{ip}"

    def wait(self) -> int:
        """Return the seconds until the address may retry."""
        return _seconds_left([self.name])

    def wrong(self) -> None:
        """Count one more."""
        _with_fallback(lambda: _count(self.name, WRONG_CODES), None)


def _seconds_left(names: list[str]) -> int:
    until = max(_with_fallback(lambda: cache.get_many([f"{name}:until" for name in names]), {}).values(), default=0)
    return max(0, int(until - time.time()) + 1) if until else 0


def _count(name: str, limit: FailureLimit) -> None:
    cache.add(name, 0, FAILURE_SECONDS)
    try:
        failures = cache.incr(name)
    except ValueError:  # it expired in between
        return
    cache.touch(name, FAILURE_SECONDS)
    if wait := limit.wait(failures):
        cache.set(f"{name}:until", time.time() + wait, wait)


class Attempts:
    """The attempts of one address to sign in to one account."""

    def __init__(self, request: Request, email: str) -> None:
        ip = BaseThrottle().get_ident(request) or "unknown"
        account = hashlib.sha256(email.strip().lower().encode()).hexdigest()[:32]
        self.here = f"sign-in:failed:{account}:{ip}"
        self.everywhere = f"sign-in:failed:{account}"
        self.known = f"sign-in:known:{account}:{ip}"

    def check(self) -> None:
        """Return nothing; raise TooManyAttempts while the account has to wait."""
        names = [self.here]
        if not _with_fallback(lambda: cache.get(self.known), None):
            names.append(self.everywhere)
        if wait := _seconds_left(names):
            raise too_many_attempts(wait)

    def failed(self) -> None:
        """Count one failure, and let the account wait when it was one too many."""
        for name, limit in ((self.here, PER_ADDRESS), (self.everywhere, ALL_ADDRESSES)):
            _with_fallback(lambda name=name, limit=limit: _count(name, limit), None)  # type: ignore[misc]

    def succeeded(self) -> None:
        """Reset the failures of this address, and record that it has signed in to the account."""
        _with_fallback(lambda: cache.delete_many([self.here, f"{self.here}:until"]), None)
        _with_fallback(lambda: cache.set(self.known, 1, KNOWN_SECONDS), None)
