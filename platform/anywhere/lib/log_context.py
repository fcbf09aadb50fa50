"""What every line of a request or an operation says besides itself: `request` and `operation`, their ids."""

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
    """Return the facts of this thread or task."""
    return _facts.get()


def begin(**facts: str) -> contextvars.Token[Facts]:
    """Add facts to the lines from now on, until `end` is called with what this returns."""
    return _facts.set({**_facts.get(), **facts})


def end(token: contextvars.Token[Facts]) -> None:
    """Restore the state from before `begin`."""
    _facts.reset(token)


@contextmanager
def facts(**given: str) -> Iterator[None]:
    """Add facts to the lines that are written inside."""
    token = begin(**given)
    try:
        yield
    finally:
        end(token)


class ContextPool(ThreadPoolExecutor):
    """Threads that write their lines, and trace, as part of what called them."""

    def submit(self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        """Return the future of a call in this context."""
        run: Any = contextvars.copy_context().run
        return super().submit(run, fn, *args, **kwargs)
