"""Asks the portal whether it is ready."""

from __future__ import annotations

import http.client
import json

NEEDED = "/readyz?only=database,broker,migrations,worker"  # a backlog from the last run must not delay a start


def missing_for_ready(port: int, host: str = "127.0.0.1", timeout: float = 3.0) -> list[str]:
    """Return a description of each failing readiness check; an empty list means ready."""
    connection = http.client.HTTPConnection(host, port, timeout=timeout)
    try:
        connection.request("GET", NEEDED, headers={"Accept": "application/json"})
        answer = connection.getresponse()
        body = answer.read(65_536)
    except OSError, http.client.HTTPException:
        return ["the portal does not answer yet"]
    finally:
        connection.close()
    if answer.status == 200:
        return []
    try:
        checks = json.loads(body).get("checks", {})
        return [f"{name}: {check.get('detail', '')}" for name, check in checks.items() if not check.get("ok")]
    except ValueError, AttributeError:
        return [f"/readyz answers {answer.status}"]
