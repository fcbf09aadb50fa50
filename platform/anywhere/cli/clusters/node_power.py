"""Turns a node off and on, or drains it, with a person's own command, when a step of the suite asks for that."""

from __future__ import annotations

import shlex
import subprocess
from dataclasses import dataclass
from typing import Any

from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.lib import node_requests

SECONDS = 600


@dataclass
class NodePower:
    """Without a command, it only passes the request on to the person."""

    command: str
    undo: tuple[str, str] | None = None  # what brings back the node that it has taken away
    last: tuple[str, str] | None = None

    def on_step(self, step: dict[str, Any]) -> None:
        """Do what a step asks for, once."""
        request = node_requests.parse(step["detail"])
        if request and request != self.last:
            self.last = request
            output.err.print(Text(step["detail"], "yellow"))
            if self.command:
                self._turn(*request)

    def restore(self) -> None:
        """Bring back the node that is still off or drained, however the suite has ended."""
        if self.undo:
            self._turn(*self.undo)

    def _turn(self, power: str, node: str) -> None:
        self.undo = (node_requests.UNDONE_BY[power], node) if power in node_requests.UNDONE_BY else None
        try:
            words = [*shlex.split(self.command), power, node]
            done = subprocess.run(words, capture_output=True, text=True, timeout=SECONDS, check=False)  # noqa: S603
        except (OSError, ValueError, subprocess.TimeoutExpired) as error:
            raise errors.node_command_failed(f"{self.command} {power} {node}", f"{error}.") from None
        if done.returncode:
            why = done.stderr.strip()[-500:] or f"It ended with exit code {done.returncode}."
            raise errors.node_command_failed(shlex.join(words), why)
