"""Print busy while a kernel is executing, otherwise idle; with the argument `seconds`, how long it has been idle."""

import json
import sys
import time
from datetime import datetime
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

base = json.loads(Path("/etc/anywhere/settings.json").read_text())["baseUrl"]
token = Path("/etc/anywhere-auth/token").read_text().strip()


def ask(path: str) -> Any:
    """Return an answer of the server's API; the question does not count as use."""
    url = f"http://127.0.0.1:8888{base}api/{path}?no_track_activity=1"
    return json.load(urlopen(Request(url, headers={"Authorization": f"token {token}"}), timeout=10))


is_busy = any(kernel["execution_state"] == "busy" for kernel in ask("kernels"))
if sys.argv[1:] == ["seconds"]:
    used = datetime.fromisoformat(ask("status")["last_activity"]).timestamp()
    print(0 if is_busy else max(int(time.time() - used), 0))
else:
    print("busy" if is_busy else "idle")
