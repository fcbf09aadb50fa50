"""Registers the binding's access key with ExtendDB, then serves readiness and metrics.

ExtendDB's own /health ignores the database, and its /metrics is JSON behind the administrator's login.
"""

import base64
import json
import signal
import ssl
import sys
import threading
import time
from collections import Counter
from http import HTTPStatus
from http.client import HTTPException, HTTPSConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

ACCOUNT = "100000000000"
USER = f"/management/accounts/{ACCOUNT}/users/app"
POLICY = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "dynamodb:*", "Resource": "*"}]}
RATES = {"RequestCount": "requests", "SystemErrors": "system_errors", "UserErrors": "user_errors"}
WINDOW_SECONDS = 300
LOOPBACK = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # the connection does not leave the pod
LOOPBACK.check_hostname, LOOPBACK.verify_mode = False, ssl.CERT_NONE
AUTH = {name: Path("/auth", name).read_text() for name in ("admin-password", "access-key-id", "secret-access-key")}


def call(method: str, path: str, body: object = None) -> bytes:
    """Send a request as the administrator; what exists already is no error."""
    login = base64.b64encode(f"admin:{AUTH['admin-password']}".encode()).decode()
    # Wrong passwords lock out their address, and people who use a port forward come from 127.0.0.1.
    connection = HTTPSConnection("127.0.0.1", 18443, timeout=10, context=LOOPBACK, source_address=("127.0.0.2", 0))
    try:
        headers = {"Authorization": f"Basic {login}", "Content-Type": "application/json"}
        connection.request(method, path, json.dumps(body) if body else None, headers)
        answer = connection.getresponse()
        if answer.status >= HTTPStatus.BAD_REQUEST and answer.status != HTTPStatus.CONFLICT:
            raise HTTPException(f"{method} {path} answered {answer.status}")
        return answer.read()
    finally:
        connection.close()


def register() -> None:
    """Make the binding's key the only one of the user app."""
    call("POST", "/management/accounts", {"account_id": ACCOUNT, "account_name": "app"})
    call("POST", USER.removesuffix("/app"), {"user_name": "app"})
    call("PUT", f"{USER}/policy/tables", POLICY)
    known = {key["access_key_id"] for key in json.loads(call("GET", f"{USER}/access-keys"))}
    for other in known - {AUTH["access-key-id"]}:
        call("DELETE", f"{USER}/access-keys/{other}")
    if AUTH["access-key-id"] not in known:
        key = {"access_key_id": AUTH["access-key-id"], "secret_access_key": AUTH["secret-access-key"]}
        call("POST", f"{USER}/access-keys/import", key)


def measure() -> dict[str, float]:
    """Return the means of the last five minutes, which the server reads from its database."""
    sums: Counter[str] = Counter()
    counts: Counter[str] = Counter()
    for row in json.loads(call("GET", "/metrics?window=Last5Minutes"))["metrics"]:
        sums[row["metric"]] += row["sum"]
        counts[row["metric"]] += row["count"]
    microseconds = sums["SuccessfulRequestLatency"] / (counts["SuccessfulRequestLatency"] or 1)
    rates = {f"{name}_per_second": sums[metric] / WINDOW_SECONDS for metric, name in RATES.items()}
    return {"up": 1, "mean_latency_seconds": microseconds / 1e6, **rates}


class GaugePage(BaseHTTPRequestHandler):
    """The last measurement, at /metrics and as the status of /ready."""

    gauges: dict[str, float]

    def do_GET(self) -> None:
        """Answer a probe or a scrape."""
        self.send_response(200 if self.path == "/metrics" or self.gauges["up"] else 503)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write("".join(f"extenddb_{name} {value}\n" for name, value in self.gauges.items()).encode())

    def log_message(self, *_: object) -> None:
        """Log no requests."""


def main() -> None:
    """Measure until the pod ends."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    GaugePage.gauges, is_registered = {"up": 0}, False
    threading.Thread(target=ThreadingHTTPServer(("", 9100), GaugePage).serve_forever, daemon=True).start()
    while True:
        try:
            if not is_registered:
                register()
                is_registered = True
            GaugePage.gauges = measure()
        except (OSError, HTTPException) as error:
            print(f"The server or its database is not available: {error}", flush=True)
            GaugePage.gauges = {"up": 0}
        time.sleep(15 if GaugePage.gauges["up"] else 2)


if __name__ == "__main__":
    main()
