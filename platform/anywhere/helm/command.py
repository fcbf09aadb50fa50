"""Running pyhelm3's commands: without its shell, in a minimal environment, with errors and limits of our own."""

from __future__ import annotations

import json
import logging
import threading
import time
from collections.abc import Callable, Coroutine
from pathlib import Path
from subprocess import Popen
from typing import Any

import semver
from pyhelm3 import Command

from anywhere.helm import error_rules, paused, process
from anywhere.helm.paused import PausedHelm
from anywhere.lib import helm_yaml, tracing

logger = logging.getLogger(__name__)

HISTORY = 10
READ_SECONDS = 30.0

_versions: dict[tuple[str, float], semver.Version] = {}
_versions_lock = threading.Lock()


def run_coroutine(work: Coroutine[Any, Any, Any]) -> Any:
    """Run a coroutine that never suspends and return its result; pyhelm3's do not, given our blocking `run`."""
    try:
        work.send(None)
    except StopIteration as done:
        return done.value
    work.close()
    raise RuntimeError("pyhelm3 waited for an event loop")


class HelmCommand(Command):
    """pyhelm3's Command without its shell: our runner, a minimal environment, no schema fetched, output redacted."""

    def __init__(self, executable: str, *, env: dict[str, str], cwd: Path, cancelled: Callable[[], bool]) -> None:
        super().__init__(executable=executable, history_max_revisions=HISTORY)
        self.env = env
        self.cwd = cwd
        self.cancelled = cancelled
        self.seconds = READ_SECONDS
        self.limits = process.ProcessLimits()
        self.secrets: tuple[str, ...] = ()
        self.added: tuple[str, ...] = ()
        self.waiting: dict[tuple[str, ...], Popen[bytes]] = {}  # started, and not given their input yet
        self.only_starts = False
        self.held: dict[tuple[str, ...], PausedHelm] = {}  # have rendered their input and are paused
        self.only_renders = False

    async def run(self, command: list[Any], input: bytes | None = None) -> bytes:
        """Run the command and return its stdout; raise a GatewayError on failure.

        With `only_starts` Helm is left waiting for its input, and with `only_renders` it is paused before its first
        change, until the same command is run again.
        """
        argv = [self._executable, *(str(part) for part in command), *self.added]
        if command[0] in ("template", "upgrade"):
            argv.append("--skip-schema-validation")
        if self.only_starts:
            started = process.start(argv, env=self.env, cwd=self.cwd, has_input=True, limits=self.limits)
            self.waiting[tuple(argv)] = started
            return b"{}"
        if input is not None:  # values; pyhelm3 writes escapes that Helm does not know
            input = helm_yaml.to_json(json.loads(input)).encode()
        if self.only_renders:
            found = paused.start(
                argv, input or b"", env=self.env, cwd=self.cwd, limits=self.limits, cancelled=self.cancelled
            )
            if found is not None:
                self.held[tuple(argv)] = found
            return b"{}"
        began = time.monotonic()
        with tracing.span(f"helm {command[0]}"):
            ended = process.run(
                argv,
                env=self.env,
                cwd=self.cwd,
                stdin=input,
                seconds=self.seconds,
                limits=self.limits,
                cancelled=self.cancelled,
                started=self._started(tuple(argv), input),
            )
        spent = round(time.monotonic() - began, 3)
        logger.info("helm.ended", extra={"verb": str(command[0]), "code": ended.code, "seconds": spent})
        if ended.code == 0:
            return ended.stdout
        raise error_rules.error_from_result(ended, self.secrets)

    def _started(self, argv: tuple[str, ...], input: bytes | None) -> Popen[bytes] | process.Pipes | None:
        """Return the process prestarted for this command; a paused one is used only if it was given the same input."""
        found = self.held.get(argv)
        if found is None or found.values != input:
            return self.waiting.pop(argv, None)
        return self.held.pop(argv).apply()

    def client_version(self) -> semver.Version:
        """Return the version of the helm binary, cached per binary."""
        key = (self._executable, Path(self._executable).stat().st_mtime)
        with _versions_lock:
            if key not in _versions:
                output = run_coroutine(self.run(["version", "--template", "{{ .Version }}"]))
                _versions[key] = semver.Version.parse(output.decode().strip().removeprefix("v"))
            return _versions[key]
