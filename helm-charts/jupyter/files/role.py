"""Print the server's current state: busy while a kernel is executing, otherwise idle."""

import json
from pathlib import Path
from urllib.request import Request, urlopen

base = json.loads(Path("/etc/anywhere/settings.json").read_text())["baseUrl"]
token = Path("/etc/anywhere-auth/token").read_text().strip()
request = Request(f"http://127.0.0.1:8888{base}api/kernels", headers={"Authorization": f"token {token}"})
kernels = json.load(urlopen(request, timeout=10))
print("busy" if any(kernel["execution_state"] == "busy" for kernel in kernels) else "idle")
