"""The limit on API requests per minute, counted in Valkey for all web processes together."""

from __future__ import annotations

import logging
import math
import time
from typing import Any, ClassVar

from django.conf import settings
from redis.exceptions import RedisError
from rest_framework.throttling import BaseThrottle

from anywhere.lib import redis_client
from anywhere.lib.api.faults import RateLimited

logger = logging.getLogger(__name__)
WINDOW_SECONDS = 60
ANONYMOUS_SHARE = 5  # an address that is not signed in gets a fifth of the limit
PAUSE_SECONDS = 10  # without counting after Valkey failed, so that requests do not wait for it one by one


class RateLimit(BaseThrottle):
    """Counts per user, or else per IP address. The minute starts with the first request."""

    paused_until: ClassVar[float] = 0.0

    def allow_request(self, request: Any, view: Any) -> bool:
        """Count the request and return True; raise RateLimited above the limit."""
        limit = settings.REQUESTS_PER_MINUTE
        if not limit or not settings.REDIS_URL or time.monotonic() < RateLimit.paused_until:
            return True
        if request.user is None:
            limit = math.ceil(limit / ANONYMOUS_SHARE)
        key = f"aw:requests:{request.user.pk if request.user else self.get_ident(request)}"
        if request.auth:  # a runaway token must not lock its owner out of the browser
            key += ":tokens"
        try:
            with redis_client.client(1).pipeline() as commands:
                commands.set(key, 0, ex=WINDOW_SECONDS, nx=True)
                commands.incr(key)
                commands.pttl(key)
                _, count, milliseconds = commands.execute()
        except RedisError:
            logger.warning("rate_limit.cache_unavailable")
            RateLimit.paused_until = time.monotonic() + PAUSE_SECONDS
            return True
        if count > limit:
            wait = max(1, math.ceil(milliseconds / 1000))
            raise RateLimited(f"The limit is {limit} requests a minute. Wait {wait} s, then retry.", retry_after=wait)
        return True
