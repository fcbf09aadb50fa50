"""Seeds and the reference program for the tests that compare the portal with Helm."""

from __future__ import annotations

import random
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

FEW = 9  # no choice has more options, so these seeds take each option at least once
SEEDS = [*range(FEW), *(pytest.param(seed, marks=pytest.mark.release("upgrades")) for seed in range(FEW, 24))]


class Choices:
    """The decisions of one generated case; `made` describes it when a test fails."""

    def __init__(self, seed: int) -> None:
        self.seed, self.made = seed, dict[str, Any]()

    def pick[T](self, topic: str, *options: T) -> T:
        """Return one of the options: in turn for the first seeds, at random for the others."""
        assert len(options) <= FEW
        turn = self.seed + random.Random(topic if self.seed < FEW else f"{topic} {self.seed}").randrange(840)
        self.made[topic] = options[turn % len(options)]
        return options[turn % len(options)]

    def has(self, topic: str) -> bool:
        """Return whether the case has a peculiarity."""
        return self.pick(topic, True, False)


@dataclass
class Helm:
    """The helm program with an empty home."""

    program: Path
    home: Path
    environment: dict[str, str] = field(default_factory=dict)

    def attempt(self, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
        """Run it, whatever its exit status."""
        environment = {"HOME": str(self.home), **self.environment}
        command = [self.program, *arguments]
        return subprocess.run(
            command, env=environment, cwd=self.home, capture_output=True, text=True, timeout=60, check=False
        )

    def run(self, *arguments: str | Path) -> str:
        """Return what it prints; it must succeed."""
        done = self.attempt(*arguments)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def pull(self, *arguments: str) -> bytes:
        """Return the archive that `helm pull` downloads."""
        folder = self.home / "pulled"
        folder.mkdir(exist_ok=True)
        self.run("pull", *arguments, "--destination", folder)
        [file] = folder.iterdir()
        data = file.read_bytes()
        file.unlink()
        return data
