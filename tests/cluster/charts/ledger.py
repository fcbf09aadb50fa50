"""Records what a client saw during a disruption: each write acknowledged, rejected or delayed."""

from __future__ import annotations

import json
import os
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field
from pathlib import Path

from tests.support.waiting import wait_for


@dataclass(frozen=True)
class Report:
    """The outcome of the writes: counts, and the longest time in seconds without an acknowledged write.

    `failed`, `lost` and `duplicated` are None where they were not counted. `repeated` counts retried requests and
    `reconnected` connection attempts retried before a request was sent; both are None for a client that does not retry.
    """

    what: str
    acknowledged: int
    failed: int | None
    lost: int | None
    duplicated: int | None
    longest_pause: float | None
    seconds_to_healthy: float | None = None
    repeated: int | None = None
    reconnected: int | None = None

    def __str__(self) -> str:
        names = ("acknowledged", "lost", "duplicated", "repeated", "reconnected", "failed")
        counted = ((name, getattr(self, name)) for name in names)
        numbers = ", ".join(f"{number} {name}" for name, number in counted if number is not None)
        healthy = "" if self.seconds_to_healthy is None else f", healthy after {self.seconds_to_healthy:.1f} s"
        pause = "" if self.longest_pause is None else f", longest pause {self.longest_pause:.1f} s"
        return f"{self.what}: {numbers}{pause}{healthy}"


@dataclass(frozen=True)
class Healthy:
    """What became healthy and after how many seconds, for scenarios without a writing client."""

    what: str
    seconds_to_healthy: float

    def __str__(self) -> str:
        return f"{self.what}: healthy after {self.seconds_to_healthy:.1f} s"


@dataclass
class Ledger:
    """Writes sequential numbers from `first` in a thread, and records which were acknowledged.

    `write` returns once the server has acknowledged the number and raises otherwise. A failed write is retried with the
    same number, so a number written twice counts as duplicated, not as lost. With `keyed`, the number is the key, so it
    is stored once however often it is written.
    """

    write: Callable[[int], None]
    between: float = 0.02
    first: int = 0
    keyed: bool = False
    acknowledged: list[int] = field(default_factory=list)
    failed: int = 0
    _told: list[float] = field(default_factory=list)
    _errors: list[str] = field(default_factory=list)
    _over: threading.Event = field(default_factory=threading.Event)

    @contextmanager
    def running(self, at_least: int = 20) -> Iterator[Ledger]:
        """Write while the block runs, then stop after `at_least` more writes are acknowledged."""
        self._told.append(time.monotonic())
        thread = threading.Thread(target=self._write_on, daemon=True)
        thread.start()
        try:
            self.wait_for(at_least)
            yield self
            self.wait_for(at_least)
        finally:
            self._over.set()
            thread.join(60)
        assert not thread.is_alive(), "the client still waits for an answer"

    @property
    def times(self) -> list[float]:
        """Return the monotonic times of the start and of each acknowledgement."""
        return list(self._told)

    def is_writing(self) -> bool:
        """Return whether the last ten writes were acknowledged within the last ten seconds."""
        return time.monotonic() - self._told[-10:][0] < 10

    def wait_for(self, more: int, seconds: float = 180) -> None:
        """Wait until this many more writes are acknowledged."""
        before = len(self.acknowledged)

        def progress() -> str:
            errors = "".join(f"\n  {count} x {error}" for error, count in Counter(self._errors).items())
            return f"{len(self.acknowledged) - before} acknowledged, errors:{errors or ' none'}\n{more} more writes"

        wait_for(lambda: len(self.acknowledged) >= before + more, progress, seconds)

    def report(self, what: str, read: Iterable[int], seconds_to_healthy: float | None = None) -> Report:
        """Compare with the numbers read back and return the report, which is also printed."""
        found = list(read)
        report = Report(
            what=what,
            acknowledged=len(self.acknowledged),
            failed=self.failed,
            lost=len(set(self.acknowledged) - set(found)),
            duplicated=None if self.keyed else len(found) - len(set(found)),
            longest_pause=max((b - a for a, b in zip(self._told, self._told[1:], strict=False)), default=0.0),
            seconds_to_healthy=seconds_to_healthy,
        )
        keep(report)
        return report

    def _write_on(self) -> None:
        number = self.first
        while not self._over.is_set():
            try:
                self.write(number)
            except Exception as exc:  # each client library raises its own exceptions
                self.failed += 1
                self._errors.append(f"{type(exc).__name__}: {exc}")
                time.sleep(max(self.between, 0.2))
                continue
            self.acknowledged.append(number)
            self._told.append(time.monotonic())
            number += 1
            time.sleep(self.between)


def found_again(
    what: str, before: Iterable[object], after: Iterable[object], seconds_to_healthy: float, keyed: bool = False
) -> Report:
    """Return the report of a reinstalled service by comparing its data before and after; no client was writing."""
    had, has = list(before), list(after)
    lost, twice = len(set(had) - set(has)), None if keyed else len(has) - len(set(has))
    report = Report(what, len(set(had)), 0, lost, twice, None, seconds_to_healthy)
    keep(report)
    return report


def keep(report: Report | Healthy) -> None:
    """Print the report; append it as a JSON line to $ANYWHERE_CHARTS_REPORT if that is set."""
    print(report)
    if path := os.environ.get("ANYWHERE_CHARTS_REPORT"):
        with Path(path).open("a") as file:
            file.write(json.dumps(asdict(report)) + "\n")
