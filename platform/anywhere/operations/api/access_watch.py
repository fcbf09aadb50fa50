"""Ends streams, consoles, pages and forwards when their user loses access."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing, suppress
from typing import Any, Self
from uuid import UUID

from django.db import DatabaseError, InterfaceError
from rest_framework.exceptions import APIException

from anywhere.accounts import revocations
from anywhere.lib.api.errors import as_app_error
from anywhere.lib.errors import AppError
from anywhere.operations.api.hub import hub

logger = logging.getLogger(__name__)
PAUSE_SECONDS = 1.0  # before the first check and between two, so that short connections and bursts cost little
POLL_SECONDS = 15.0  # for what nobody announces, such as an expiry
FALLBACK_SECONDS = 1.5  # instead, while Valkey or the database is down
Check = Callable[[], Awaitable[Any]]


async def until_revoked(user_id: UUID, check: Check) -> AppError:
    """Wait until `check` refuses, and return its error. It runs whenever the user's access may have changed."""
    await asyncio.sleep(PAUSE_SECONDS)
    async with hub().listening(revocations.channel(user_id)) as announced:
        while True:
            if (task := asyncio.current_task()) and task.cancelling():  # Valkey's client may have swallowed it
                raise asyncio.CancelledError
            announced.clear()
            wait = POLL_SECONDS if hub().is_connected else FALLBACK_SECONDS
            try:
                await check()
            except (AppError, APIException) as refusal:
                return as_app_error(refusal)
            except DatabaseError, InterfaceError:
                logger.warning("access.not_checked")
                wait = FALLBACK_SECONDS
            await asyncio.sleep(PAUSE_SECONDS)
            with suppress(TimeoutError):
                async with asyncio.timeout(wait):
                    await announced.wait()
            await hub().reconnect()


class AccessWatch:
    """Watches a user's access for the length of a `with` block."""

    def __init__(self, user_id: UUID, check: Check) -> None:
        self._deadline: asyncio.Timeout | None = None
        self._revoked = asyncio.create_task(until_revoked(user_id, check))
        self._revoked.add_done_callback(self._interrupt)

    def _interrupt(self, _: object) -> None:
        if self._deadline:
            self._deadline.reschedule(0)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._revoked.cancel()

    async def run[T](self, work: Callable[[], Awaitable[T]]) -> T:
        """Return the result of the work; cancel it and raise the refusal as soon as access ends."""
        if not self._revoked.done():
            try:
                async with asyncio.timeout(None) as self._deadline:
                    return await work()
            except TimeoutError:
                if not self._revoked.done():
                    raise
            finally:
                self._deadline = None
        raise self._revoked.result()


async def while_allowed(
    parts: AsyncGenerator[bytes], user_id: UUID, check: Check, last: Callable[[AppError], bytes] | None = None
) -> AsyncGenerator[bytes]:
    """Yield the parts of a response until access ends, and then what `last` makes of the refusal."""
    async with aclosing(parts):
        with AccessWatch(user_id, check) as watch:
            try:
                while (part := await watch.run(lambda: anext(parts, None))) is not None:
                    yield part
            except AppError as refusal:
                if last:
                    yield last(refusal)
