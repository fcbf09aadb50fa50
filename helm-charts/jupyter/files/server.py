import contextlib
import hashlib
import json
import os
from pathlib import Path

from prometheus_client import start_http_server

c = get_config()  # noqa: F821 - Jupyter defines it
settings = json.loads(Path("/etc/anywhere/settings.json").read_text())

c.ServerApp.ip = "0.0.0.0"
c.ServerApp.port = 8888
c.ServerApp.port_retries = 0
c.ServerApp.open_browser = False
c.ServerApp.root_dir = os.environ["HOME"]
c.ServerApp.base_url = settings["baseUrl"]
c.ServerApp.terminals_enabled = settings["terminals"]
c.ServerApp.quit_button = False
c.IdentityProvider.token = Path("/etc/anywhere-auth/token").read_text().strip()
# Sessions survive a pod restart, and end when the token changes.
c.ServerApp.cookie_secret = hashlib.sha256(b"cookies " + c.IdentityProvider.token.encode()).digest()
c.PasswordIdentityProvider.allow_password_change = False
c.FileContentsManager.delete_to_trash = False
c.LabApp.news_url = None
c.LabApp.check_for_updates_class = "jupyterlab.handlers.announcements.NeverCheckForUpdate"

# Idle kernels are culled. A notebook's output stays in its file.
c.MappingKernelManager.cull_idle_timeout = settings["kernelSeconds"]
c.MappingKernelManager.cull_interval = settings["checkSeconds"]
c.MappingKernelManager.cull_connected = settings["connected"]
c.MappingKernelManager.cull_busy = False
c.TerminalManager.cull_inactive_timeout = settings["terminalSeconds"]
c.TerminalManager.cull_interval = settings["checkSeconds"]

# The environment that was built from the repository, for kernels and terminals. The image's entrypoint would hide it.
if Path("/app/env").is_dir():
    os.environ["PATH"] = f"/app/env/bin:{os.environ['PATH']}:/app/apt/usr/bin"
if Path("/app/apt").is_dir():
    os.environ["LD_LIBRARY_PATH"] = f"/app/apt/usr/lib:/app/apt/usr/lib/{os.uname().machine}-linux-gnu"

# A separate port that serves only metrics. Jupyter may read this file more than once.
if settings["metrics"]:
    with contextlib.suppress(OSError):
        start_http_server(9404)
