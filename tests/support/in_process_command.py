"""The `anywhere` command in the test's own process, where it calls the real API inside the test's transaction."""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest

from anywhere.accounts.models import User
from anywhere.cli.__main__ import main
from anywhere.cli.lib import output
from tests.support import factories


class InProcessCommand:
    """Runs command lines as one person. `meanwhile` is called after each request, to play workers and other people."""

    def __init__(self, person: User, capsys: pytest.CaptureFixture[str], folder: Path) -> None:
        self.api, self.capsys, self.folder = factories.client(person), capsys, folder
        self.meanwhile: Callable[[], Any] = lambda: None

    def __call__(self, line: str, code: int = 0) -> str:
        """Return standard error and standard output; the exit code must be `code`."""
        printed = self._run(line, code)
        return str(printed.err + printed.out)

    def json(self, line: str, code: int = 0) -> Any:
        """Return the JSON on standard output."""
        return json.loads(self._run(f"{line} --json", code).out)

    def _run(self, line: str, code: int) -> Any:
        self.capsys.readouterr()
        with pytest.MonkeyPatch.context() as patch, pytest.raises(SystemExit) as ended:
            patch.setenv("ANYWHERE_CONFIG", str(self.folder / "cli.json"))
            patch.setenv("ANYWHERE_SERVER", "http://portal.example")
            patch.setattr(httpx.HTTPTransport, "handle_request", self._answer)
            patch.setattr(output, "options", output.GlobalOptions())
            patch.setattr("sys.argv", ["anywhere", *shlex.split(line)])
            main()
        printed = self.capsys.readouterr()
        assert ended.value.code == code, printed
        return printed

    def _answer(self, request: httpx.Request) -> httpx.Response:
        headers = {name: request.headers[name] for name in ("If-Match", "Idempotency-Key") if name in request.headers}
        path = request.url.raw_path.decode()
        response = self.api.generic(request.method, path, request.content, "application/json", headers=headers)
        self.meanwhile()
        return httpx.Response(response.status_code, content=response.content, headers=dict(response.headers))
