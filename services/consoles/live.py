"""An open console: relays bytes until the command, the user or a limit ends it, and leaves no process behind.

A guard process runs next to the command in the same container. It kills all processes of the console when its own
connection closes or goes silent, which also covers this process being killed or the network failing.
"""

from __future__ import annotations

import asyncio
import uuid
from collections.abc import Awaitable, Callable
from contextlib import aclosing
from dataclasses import dataclass
from typing import Any, Protocol

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError, Invalid
from anywhere.kubernetes.interactive import InteractiveCommand
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.errors import AppError
from services.consoles import errors
from services.consoles.rules import Console, guard
from services.core.operations import failures
from services.core.rules.observing.containers import Container

HEARTBEAT_SECONDS = 10.0  # between heartbeats in both directions, and between renewals of the console's record
SILENT_SECONDS = 45.0  # without a message for this long, the user is considered gone
GUARD_SECONDS = 60  # without a heartbeat from the portal for this long, the guard ends the console
WARNING_SECONDS = 60.0
CLEAN_UP_SECONDS = 8.0


@dataclass(frozen=True)
class ConsoleInput:
    """A message from the user: input bytes, the terminal size, the end of the input, or a heartbeat."""

    data: bytes = b""
    size: tuple[int, int] | None = None
    is_end: bool = False
    stays: bool = False
    command: object = None  # the first message of a one-off console


class Person(Protocol):
    """The user's end of a console."""

    async def read(self) -> ConsoleInput | None:
        """Return the next message; None when the user has disconnected."""
        ...

    async def write(self, stream: int, data: bytes) -> None:
        """Send output."""
        ...

    async def send_event(self, event: str, **facts: Any) -> None:
        """Send an event about the console itself."""
        ...


@dataclass(frozen=True)
class ConsoleEnd:
    """Why a console ended: exited, left, idle, longest, cut or refused."""

    why: str
    exit_code: int | None = None
    error: AppError | None = None


@dataclass(frozen=True)
class ConsoleRequest:
    """The console to run, its container and its time limits."""

    console: Console
    place: Container
    namespace: str
    tty: bool
    size: tuple[int, int]
    idle_seconds: float
    longest_seconds: float


class OpenTerminal:
    """One console between a person and a container."""

    def __init__(self, wanted: ConsoleRequest, person: Person, renew: Callable[[], Awaitable[None]]) -> None:
        self.wanted, self.person, self._renew = wanted, person, renew
        self._clock = asyncio.get_running_loop().time
        self._begun = self._heard = self._active = self._clock()

    async def run(self, stream: ClusterStream) -> ConsoleEnd:
        """Run the console and return how it ended, after cleaning up; raise AppError when it cannot start."""
        id_, place = uuid.uuid4().hex, self.wanted.place
        pod = kinds.path("Pod", self.wanted.namespace, place.pod)
        try:
            async with stream.command(pod, place.name, guard(id_, GUARD_SECONDS)) as keeper:
                signs = keeper.output()
                await anext(signs, None)  # wait until the guard is ready
                try:
                    command = self.wanted.console.started(id_)
                    async with stream.command(pod, place.name, command, tty=self.wanted.tty) as running:
                        return await self._carry(running, keeper, signs)
                finally:
                    await asyncio.shield(_clean_up(keeper, signs))
        except Forbidden as exc:
            raise failures.exec_forbidden() from exc
        except Invalid as exc:
            if exc.code != "command.not_started":
                raise
            raise errors.container_without_shell(place.pod, place.name) from exc

    async def _carry(self, running: InteractiveCommand, keeper: InteractiveCommand, signs: Any) -> ConsoleEnd:
        if self.wanted.tty:
            await running.resize(*self.wanted.size)
        await self.person.send_event("open", pod=self.wanted.place.pod, container=self.wanted.place.name)
        output = asyncio.create_task(self._from_container(running))
        others = [
            asyncio.create_task(part) for part in (self._to_container(running), self._watch(keeper), _until_lost(signs))
        ]
        try:
            done, _ = await asyncio.wait({output, *others}, return_when=asyncio.FIRST_COMPLETED)
            return (output if output in done else done.pop()).result()
        except GatewayError as error:
            return ConsoleEnd("cut", error=error)
        except AppError as error:
            return ConsoleEnd("refused", error=error)
        finally:
            for task in (output, *others):
                task.cancel()
            await asyncio.gather(output, *others, return_exceptions=True)

    async def _from_container(self, running: InteractiveCommand) -> ConsoleEnd:
        async with aclosing(running.output()) as parts:
            async for stream, data in parts:
                await self.person.write(stream, data)
                if not self.wanted.tty:  # at a terminal, a forgotten `top` would keep the console open
                    self._active = self._clock()
        return ConsoleEnd("exited", running.exit_code)

    async def _to_container(self, running: InteractiveCommand) -> ConsoleEnd:
        while (got := await self.person.read()) is not None:
            self._heard = self._clock()
            if got.data or got.stays:
                self._active = self._heard
            if got.data:
                await running.write(got.data)
            if got.size and self.wanted.tty:
                await running.resize(*got.size)
            if got.is_end:
                if not running.can_end_input:
                    raise errors.input_cannot_end()
                await running.end_input()
        return ConsoleEnd("left")

    async def _watch(self, keeper: InteractiveCommand) -> ConsoleEnd:
        """Return when a limit is reached."""
        signed, warned = self._clock(), False
        while True:
            await asyncio.sleep(1)
            now = self._clock()
            if now - self._heard > SILENT_SECONDS:
                return ConsoleEnd("left")
            why, left = self._time_left(now)
            if left <= 0:
                return ConsoleEnd(why)
            if (left <= WARNING_SECONDS) != warned:
                warned = not warned
                await self.person.send_event("closing" if warned else "staying", why=why, seconds=round(left))
            if now - signed >= HEARTBEAT_SECONDS:
                signed = now
                await keeper.write(b"\n")
                await self.person.send_event("here")
                await self._renew()

    def _time_left(self, now: float) -> tuple[str, float]:
        longest = self._begun + self.wanted.longest_seconds - now
        idle = self._active + self.wanted.idle_seconds - now
        return ("idle", idle) if idle < longest else ("longest", longest)


async def _until_lost(signs: Any) -> ConsoleEnd:
    async for _ in signs:
        pass
    return ConsoleEnd("cut")


async def _clean_up(keeper: InteractiveCommand, signs: Any) -> None:
    """Wait for the guard to kill the console's processes; it also does so when its connection is closed."""
    try:
        async with asyncio.timeout(CLEAN_UP_SECONDS):
            if keeper.can_end_input:
                await keeper.end_input()
                async for _ in keeper.output():
                    pass
    except GatewayError, TimeoutError:
        pass
    finally:
        await signs.aclose()
