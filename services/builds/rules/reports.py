"""Reads what the containers of a build report and print."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

_FACTS = {
    "commit": r"[0-9a-f]{40,64}",
    "message": r"[^\x00]{1,200}",
    "digest": r"sha256:[0-9a-f]{64}",
    "user": r"[1-9][0-9]{0,8}",
    "port": r"[1-9][0-9]{0,4}",
}
_KANIKO_LINE = re.compile(r'time="[^"]*" level=\w+ msg="?(.*?)"?')
_CHATTER = re.compile(
    r"[\d/]+ [\d:]+ (\w+ blob|\S+ digest): "
    r'|time="[^"]*" level=info msg="(?![A-Z]{3,} |Building stage|Using caching)'
)
_ERROR = re.compile(r"(?i)(error|exception|fatal)(:| TS\d)|^error |^ERR_PNPM_|\.go:\d+:\d+: |^E: |: not found$")
_NPM_ERROR = re.compile(r"npm error (?!code |errno |syscall |path |A complete log)\S+ \S")
_SUMMARY = re.compile(r"error building image|subprocess-exited-with-error|error during build")


@dataclass
class BuildReport:
    """The facts in the termination messages of source.sh and image.sh."""

    commit: str = ""
    message: str = ""
    digest: str = ""
    user: str = ""
    port: str = ""

    def read(self, message: str) -> None:
        """Take the well-formed facts of a message."""
        for line in message.split("\n"):
            name, _, value = line.strip().partition(" ")
            if name in _FACTS and re.fullmatch(_FACTS[name], value):
                setattr(self, name, value)


def readable(lines: Iterable[str]) -> list[str]:
    """Return a log without what crane and kaniko say about their own workings."""
    kept = (line for line in lines if not _CHATTER.match(line))
    return [match[1].replace('\\"', '"') if (match := _KANIKO_LINE.fullmatch(line)) else line for line in kept]


def failing_line(lines: Sequence[str]) -> str:
    """Return the line that best explains a failure: tools print their own summary after it."""
    tail = [line.strip() for line in lines[-60:] if line.strip()]
    errors = [line for line in tail if _ERROR.search(line) and not _SUMMARY.search(line)]
    of_npm = [line for line in tail if _NPM_ERROR.match(line)]
    line = next(iter([*errors[-1:], *of_npm, *tail[-1:]]), "").removeprefix("error: ")
    commands = [one for one in lines if one.startswith("RUN ")]
    is_of_command = commands and any("failed to execute command" in one and "exit status" in one for one in tail)
    return (f"{commands[-1][:150]}: {line}" if is_of_command else line)[:500]
