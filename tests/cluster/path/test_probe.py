"""The bundled probes pass on real servers, and say why when a server with ready pods refuses clients."""

from __future__ import annotations

import json
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from tests.cluster.catalogue import ENGINES, cases
from tests.cluster.charts.cassandra_client import CHEAP
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("engines")]

SMALL = {"resources": {"cpu": "50m"}}
READ_ONLY = "psql -U postgres -c 'ALTER SYSTEM SET default_transaction_read_only = {}' -c 'SELECT pg_reload_conf()'"
VALKEY = "REDISCLI_AUTH=$(cat /auth/password) valkey-cli -e CONFIG SET "
KAFKA = ". /etc/kafka/settings/admin.sh; kafka configs --alter --entity-type brokers --entity-default "
RING = "ALTER KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};"
# package: values, shell, a command that breaks it, and the probe's words
FAULTS = {
    "valkey": (SMALL, "sh", VALKEY + "min-replicas-to-write 5", "does not take writes from default: NOREPLICAS"),
    "object-store": (
        {**SMALL, "buckets": [{"name": "data", "versioning": True}]},
        "sh",
        "echo s3.bucket.delete -name data | weed shell -master=127.0.0.1:9333",
        "does not take writes to the bucket data: 40",
    ),
    "kafka": (SMALL, "bash", KAFKA + "--add-config message.max.bytes=10", "does not take writes: The request included"),
    "cassandra": (CHEAP, "bash", f'bash /settings/ask.sh admin "$POD_IP" <<<"{RING}"', "Cannot achieve consistency"),
}
EXCEPTIONS = {
    "postgresql": "it has a test of its own here",
    **dict.fromkeys(("mariadb", "nats", "rabbitmq"), "no fault is written for it; its probe passes in conformance"),
}
APP = """
import http.server, os, sys
class App(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        is_mended = os.path.exists("/tmp/mended")
        if not is_mended:
            print("OperationalError: no such table: orders", file=sys.stderr, flush=True)
        self.send_error(404 if is_mended else 500)
http.server.ThreadingHTTPServer(("", int(os.environ["PORT"])), App).serve_forever()
"""
Install = Callable[..., dict[str, Any]]


@pytest.fixture
def install(aw: CommandLine, name: str, tmp_path: Path) -> Install:
    """Return a function that installs a package, and returns the step `probe` of that operation."""

    def run(package: str, values: dict[str, Any], plan: str = "small") -> dict[str, Any]:
        (file := tmp_path / "values.yaml").write_text(json.dumps(values))
        ended = aw.json(
            "install", package, name, "--cluster", "real", "--plan", plan, "-f", str(file), "--wait", seconds=500
        )
        step: dict[str, Any] = next(step for step in ended["steps"] if step["name"] == "probe")
        took = datetime.fromisoformat(step["finished_at"]) - datetime.fromisoformat(step["started_at"])
        print(f"The probe of {package}, {plan}, took {took.total_seconds():.2f} s.")
        return step

    return run


def becomes(aw: CommandLine, name: str, verdict: str) -> str:
    """Wait for a verdict, and return its reason."""
    aw.wait_for(lambda: aw.health(name)["verdict"] == verdict, 60, f"it is {verdict}")
    return str(aw.health(name)["reason"])


def test_a_read_only_database_has_failed_until_it_takes_writes_again(aw, kubectl, name, install):
    def set_read_only(state: str) -> None:
        kubectl("-n", name, "exec", f"{name}-0", "--", "bash", "-c", READ_ONLY.format(state))

    assert install("postgresql", SMALL)["state"] == "done"
    assert aw.json("services", "test", name)["result"] == {"tests": [f"{name}-test"]}
    set_read_only("on")
    words = aw.json("services", "probe", name, code=1)["error"]["detail"]
    assert "does not take writes" in words and "read-only transaction" in words
    assert becomes(aw, name, "failed") == words
    assert "read-only transaction" in aw.json("services", "test", name, code=1)["error"]["detail"]
    set_read_only("off")
    becomes(aw, name, "healthy")


def test_an_app_that_answers_500_is_deployed_with_a_warning_and_degraded(aw, kubectl, name, install):
    image = {"repository": "library/python", "tag": "3.13-slim"}
    step = install("webapp", {**SMALL, "image": image, "env": {"APP": APP}, "command": 'exec python -c "$APP"'})
    words = "GET / answers 500. Its log says: OperationalError: no such table: orders"
    assert (step["detail"], becomes(aw, name, "degraded")) == (f"Warning: {words}", words)
    kubectl("-n", name, "exec", f"deployment/{name}", "--", "touch", "/tmp/mended")
    becomes(aw, name, "healthy")


@pytest.mark.parametrize("package", cases(ENGINES, EXCEPTIONS, "engines"))
def test_an_engine_passes_and_then_says_why_it_takes_no_writes(aw, kubectl, name, install, package):
    values, shell, breaks, words = FAULTS[package]
    assert install(package, values)["state"] == "done"
    kubectl("-n", name, "exec", f"{name}-0", "--", shell, "-c", breaks)
    assert words in aw.json("services", "probe", name, code=1)["error"]["detail"]


def test_a_valkey_cluster_passes_with_a_password_that_its_pods_get_without_a_restart(aw, name, install):
    values = {"replicas": 3, "cluster": {"enabled": True, "copies": 0}, **SMALL}
    assert install("valkey", values)["state"] == "done"
    changed = aw.json("services", "change", name, "--set", "auth.password=another-password-1", "--wait")
    assert [step["state"] for step in changed["steps"] if step["name"] == "probe"] == ["done"]
