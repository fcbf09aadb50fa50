"""What a check of the suite has done so far, so that it continues after a suspension or a lost worker."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from anywhere.operations.errors import CheckAgain
from anywhere.operations.run import Run

HOLD_SECONDS, LOOK_SECONDS = 10, 2  # how long a wait keeps its worker, and how often it looks


@dataclass(frozen=True)
class StepProgress:
    """The facts of one step, in the operation's checkpoint."""

    run: Run
    step: str

    def get(self, key: str) -> Any:
        """Return a fact; None if it is not known yet."""
        return self.run.checkpoint.get(f"{self.step}:{key}")

    def save(self, key: str, value: Any) -> Any:
        """Save a fact and return it."""
        self.run.save_checkpoint(**{f"{self.step}:{key}": value})
        return value

    def once(self, key: str, action: Callable[[], Any]) -> Any:
        """Return what an action has returned, and call it only if no earlier attempt got that far."""
        return self.get(key) if f"{self.step}:{key}" in self.run.checkpoint else self.save(key, action())

    def until(self, key: str, look: Callable[[], Any], seconds: float, detail: str) -> Any:
        """Return the first true result of `look`, or None if there was none in time. A long wait frees the worker."""
        return self.once(key, lambda: self._wait(key, look, seconds, detail))

    def pause(self, key: str, seconds: float, detail: str) -> None:
        """Return once so many seconds have passed since the first call."""
        self.until(key, bool, seconds, detail)

    def _wait(self, key: str, look: Callable[[], Any], seconds: float, detail: str) -> Any:
        run, began = self.run, self.run.clock.now()
        ends = self.once(f"{key}:ends", lambda: run.seconds_spent() + seconds)
        while not (found := look()):
            if run.seconds_spent() > ends:
                return None
            run.detail(self.step, detail)
            if run.clock.now() - began > HOLD_SECONDS:
                run.begin_wait(self.step, ends - run.seconds_spent())
                raise CheckAgain(LOOK_SECONDS)
            run.sleep(LOOK_SECONDS)
        return found
