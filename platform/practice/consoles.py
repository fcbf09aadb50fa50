"""Simulated consoles: each prints a notice that it is simulated, then reads lines until the user exits."""

from __future__ import annotations

from collections.abc import AsyncIterator

from aiohttp import WSMsgType, web

from practice import simulated

STDIN, CLOSE = 0, 255
GREETING = "This is a practice cluster: nothing runs here, and this console is simulated. Type exit to leave.\r\n"
NOT_RUN = "{command} is not run here."
PROMPT = "practice$ "
INTERRUPT, END, ERASE = "\x03", "\x04", "\x7f\b"


async def talk(socket: web.WebSocketResponse, *, tty: bool) -> int:
    """Run the console until the input ends or the user types `exit`; return the exit code."""
    terminal = _Terminal()
    await _write(socket, GREETING + PROMPT if tty else "This is a practice cluster: nothing is run here.\n")
    async for text in _typed(socket):
        if tty:
            await _write(socket, "".join(terminal.take(character) for character in text))
        if terminal.exit_code is not None:
            return terminal.exit_code
    return 0


class _Terminal:
    """Line editing and echo, as in a shell."""

    def __init__(self) -> None:
        self.line = ""
        self.exit_code: int | None = None

    def take(self, character: str) -> str:
        """Process one typed character and return the text to display."""
        if character in "\r\n":
            return self._run()
        if character == INTERRUPT:
            self.line = ""
            return f"^C\r\n{PROMPT}"
        if character == END and not self.line:
            self.exit_code = 0
            return "\r\n"
        if character in ERASE:
            had, self.line = self.line, self.line[:-1]
            return "\b \b" if had else ""
        self.line += character if character.isprintable() else ""
        return character if character.isprintable() else ""

    def _run(self) -> str:
        words, self.line = self.line.split(), ""
        if words[:1] == ["exit"]:
            self.exit_code = simulated.simulate(words).exit_code
            return "\r\n"
        return f"\r\n{NOT_RUN.format(command=words[0])}\r\n{PROMPT}" if words else f"\r\n{PROMPT}"


async def _write(socket: web.WebSocketResponse, text: str) -> None:
    await socket.send_bytes(bytes([simulated.STDOUT]) + text.encode())


async def _typed(socket: web.WebSocketResponse) -> AsyncIterator[str]:
    """Yield the text received on stdin until the input ends."""
    async for message in socket:
        if message.type is not WSMsgType.BINARY or not message.data:
            continue
        if message.data[0] == CLOSE:
            return
        if message.data[0] == STDIN:
            yield message.data[1:].decode("utf-8", "replace")
