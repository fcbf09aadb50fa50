"""A Helm that has rendered a release and changes nothing until it is signalled to continue.

To start Helm costs more processor time than all that it does for a small release, so one process checks and applies an
install. A post-renderer, which Helm runs between rendering and its first change, holds it: it hands over the
manifests and waits for a word. When the worker ends, the pipe closes without one, and Helm gives up.
"""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from anywhere.helm import post_renderer, process, storage
from anywhere.helm.install_order import install_order
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object

NAME = "hold"
RENDER_SECONDS = 30.0
POLL_SECONDS = 0.25
FILE_ANNOTATION = "postrenderer.helm.sh/postrender-filename"  # Helm adds it for the post-renderer and removes it again

# Its arguments: the file for the manifests, the pipe that says that they are there, and the one that the word comes by.
# Helm takes its output only when it has ended without an error.
_HOLD = """\
tee "$1" && echo rendered > "/dev/fd/$2" && read -r word < "/dev/fd/$3" && [ "$word" = apply ]
"""


@dataclass(frozen=True)
class HeldHelm:
    """One Helm that waits; it ends with `discard`, or on its own after `apply`."""

    pipes: process.Pipes
    word: int
    objects: list[Object]
    values: bytes

    def apply(self) -> process.Pipes | None:
        """Signal Helm to apply what it rendered, and return its pipes; None when the system has killed it."""
        try:
            os.write(self.word, b"apply\n")
        except BrokenPipeError:
            self.discard()
            return None
        os.close(self.word)
        return self.pipes

    def discard(self) -> None:
        """End it; nothing was changed."""
        os.close(self.word)
        process.discard(self.pipes.process)
        self.pipes.selector.close()


def start(
    argv: Sequence[str],
    values: bytes,
    *,
    env: Mapping[str, str],
    cwd: Path,
    limits: process.ProcessLimits,
    cancelled: Callable[[], bool],
) -> HeldHelm | None:
    """Return the Helm of an `upgrade` command once it has rendered; None when it did not come that far."""
    manifests = cwd / f"{NAME}.yaml"
    rendered, says = os.pipe()
    hears, word = os.pipe()
    try:
        added = _install(Path(env["HELM_PLUGINS"]), [str(manifests), str(says), str(hears)])
        helm = process.start([*argv, *added], env=env, cwd=cwd, has_input=True, limits=limits, pass_fds=(says, hears))
    except BaseException:
        os.close(rendered)
        os.close(word)
        raise
    finally:
        os.close(says)
        os.close(hears)
    with os.fdopen(rendered, "rb") as signal:
        pipes = process.Pipes(helm, values, signal)
        try:
            _wait(pipes, cancelled)
            if signal.read(1):
                return HeldHelm(pipes, word, _objects(manifests), values)
        except GatewayError:
            pass  # errors in the chart or its manifests are reported by the separate render
        except BaseException:
            _end(pipes, word)
            raise
    _end(pipes, word)
    return None


def _end(pipes: process.Pipes, word: int) -> None:
    HeldHelm(pipes, word, [], b"").discard()


def _wait(pipes: process.Pipes, cancelled: Callable[[], bool]) -> None:
    """Return when Helm has rendered or ended, or has used more than a chart may take."""
    end = time.monotonic() + RENDER_SECONDS
    while pipes.signal is not None and time.monotonic() < end and not cancelled():
        pipes.step(POLL_SECONDS)
        if process.processor_seconds(pipes.process.pid) > process.RENDER_LIMITS.cpu_seconds:
            return


def _install(plugins: Path, arguments: Sequence[str]) -> tuple[str, ...]:
    """Return the arguments with which Helm is held."""
    script = plugins / "hold.sh"
    plugins.mkdir(parents=True, exist_ok=True, mode=0o700)
    script.write_text(_HOLD, encoding="utf-8")
    return post_renderer.install(plugins, NAME, "/bin/sh", [str(script), *arguments])


def _objects(manifests: Path) -> list[Object]:
    """Return the objects as `helm template` does: in the order of an install, without what Helm added."""
    found = storage.documents(manifests.read_bytes())
    for obj in found:
        meta = obj.get("metadata") or {}
        notes = meta.get("annotations") or {}
        if notes.pop(FILE_ANNOTATION, None) and not notes:
            del meta["annotations"]
    return sorted(found, key=install_order)
