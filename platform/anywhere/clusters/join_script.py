"""The command that connects a cluster, and the script that it fetches."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from shlex import quote

from django.conf import settings

SCRIPT = Path(__file__).with_name("join.sh")
# kubectl's credential plugins may prompt for input, but stdin is the script itself.
RUN = "if (: </dev/tty) 2>/dev/null; then main </dev/tty; else main </dev/null; fi\n"


def command(portal: str, code: str) -> str:
    """Return the command for the machine where kubectl works."""
    return f"curl {' '.join(['-fsSL', *_options()])} {quote(f'{portal}/join/{code}')} | sh"


def script(portal: str, code: str) -> str:
    """Return the script that connects the cluster of kubectl's current context."""
    given = {"portal": portal, "code": code, "curl_options": " ".join(_options())}
    return _text() + "".join(f"{name}={quote(value)}\n" for name, value in given.items()) + RUN


def refusal(detail: str) -> str:
    """Return a script that prints the error: `curl -f` would hide the body of an error response."""
    return f"#!/bin/sh\nprintf '%s\\n' {quote(f'Not connected: {detail}')} >&2\nexit 1\n"


@cache
def _text() -> str:
    return SCRIPT.read_text(encoding="utf-8")


def _options() -> list[str]:
    """Return the curl options that pin the portal's public key, for a CA that other machines do not trust."""
    return ["-k", "--pinnedpubkey", settings.PUBLIC_KEY_PIN] if settings.PUBLIC_KEY_PIN else []
