"""Log context: the `request` and `operation` ids added to every log line of a request or an operation."""

from __future__ import annotations

import contextvars
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any, ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")
Facts = Mapping[str, str]
_facts: contextvars.ContextVar[Facts] = contextvars.ContextVar("log_context", default={})  # noqa: B039  # never changed


def current() -> Facts:
    """Return the log context of this thread or task."""
    return _facts.get()


def begin(**facts: str) -> contextvars.Token[Facts]:
    """Add fields to the log context until `end` is called with the returned token."""
    return _facts.set({**_facts.get(), **facts})


def end(token: contextvars.Token[Facts]) -> None:
    """Restore the state from before `begin`."""
    _facts.reset(token)


@contextmanager
def facts(**given: str) -> Iterator[None]:
    """Add fields to the log lines written inside the block."""
    token = begin(**given)
    try:
        yield
    finally:
        end(token)


class ContextPool(ThreadPoolExecutor):
    """A thread pool whose tasks inherit the caller's log and trace context."""

    def submit(self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        """Submit a call to run in a copy of the current context."""
        run: Any = contextvars.copy_context().run
        return super().submit(run, fn, *args, **kwargs)
