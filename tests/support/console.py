"""A console client that uses the portal's WebSocket as the browser does."""

from __future__ import annotations

import json
import re
import time
from typing import Any
from urllib.parse import urlencode

import websocket

from tests.support.portal import Portal
from tests.support.waiting import PATIENCE


class ConsolePerson:
    """Types into a console and reads what it prints."""

    def __init__(self, portal: Portal, token: str, service: str, **query: str) -> None:
        address = f"{portal.address}/api/v1/services/{service}/console/?{urlencode(query)}"
        self.socket = websocket.create_connection(
            address.replace("http", "ws", 1),
            header=[f"Authorization: Bearer {token}"],
            suppress_origin=True,
            timeout=PATIENCE,
        )
        self.printed, self.told = "", []

    def type(self, text: str) -> None:
        """Type a text."""
        self.socket.send_binary(text.encode())

    def tell(self, **facts: Any) -> None:
        """Send a JSON control message."""
        self.socket.send(json.dumps(facts))

    def read(self, pattern: str, seconds: float = PATIENCE) -> str:
        """Wait until the output matches the pattern and return the match."""
        end = time.monotonic() + seconds
        while not (found := re.search(pattern, self.printed)):
            assert time.monotonic() < end, f"no {pattern!r} in {self.printed!r}, {self.told}"
            assert self._take(), f"ended: {self.told}; printed: {self.printed!r}"
        return found[0]

    def end(self) -> dict[str, Any]:
        """Wait until the console ends and return the reason."""
        while self._take():
            pass
        last: dict[str, Any] = self.told[-1]
        return last

    def _take(self) -> bool:
        kind, data = self.socket.recv_data()
        if kind == websocket.ABNF.OPCODE_BINARY:
            self.printed += data[1:].decode()
        elif kind == websocket.ABNF.OPCODE_TEXT:
            told = json.loads(data)
            if told["event"] == "here":
                self.tell(here=True)
            else:
                self.told.append(told)
        return kind != websocket.ABNF.OPCODE_CLOSE
