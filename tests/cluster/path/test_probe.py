"""The bundled probes pass on real servers, notice unasked when one with ready pods refuses clients, and say why."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from tests.charts.chart import NEVER
from tests.cluster.catalogue import ENGINES, cases
from tests.cluster.charts.cassandra_client import CHEAP
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("engines")]

SMALL = {"resources": {"cpu": "50m"}}
READ_ONLY = "psql -U postgres -c 'ALTER SYSTEM SET default_transaction_read_only = {}' -c 'SELECT pg_reload_conf()'"
VALKEY = "REDISCLI_AUTH=$(cat /auth/password) valkey-cli -e CONFIG SET "
KAFKA = ". /etc/kafka/settings/admin.sh; kafka configs --alter --entity-type brokers --entity-default "
MARIADB = "MYSQL_PWD=$(</auth/admin-password) mariadb --no-defaults -h $HOST -u admin --skip-ssl-verify-server-cert "
NATS = "cd /binding; NATS_USER=$(cat username) NATS_PASSWORD=$(cat password) nats -s $HOST "
RING = "ALTER KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};"
# package: values, shell, a command that breaks it, and the probe's words
FAULTS = {
    "valkey": (SMALL, "sh", VALKEY + "min-replicas-to-write 5", "does not accept writes from default: NOREPLICAS"),
    "object-store": (
        {**SMALL, "buckets": [{"name": "data", "versioning": True}]},
        "sh",
        "echo s3.bucket.delete -name data | weed shell -master=127.0.0.1:9333",
        "does not accept writes to the bucket data: 40",
    ),
    "kafka": (
        SMALL,
        "bash",
        KAFKA + "--add-config message.max.bytes=10",
        "does not accept writes: The request included",
    ),
    "cassandra": (CHEAP, "bash", f'bash /settings/ask.sh admin "$POD_IP" <<<"{RING}"', "Cannot achieve consistency"),
    "mariadb": (SMALL, "bash", MARIADB + "-e 'ALTER USER app ACCOUNT LOCK'", "this account is locked"),
    "nats": (SMALL, "sh", NATS + "stream seal anywhere-probe --force", "does not store a message"),
    "rabbitmq": (SMALL, "bash", "rabbitmqctl set_disk_free_limit 100000GB", "blocks publishers"),
}
EXCEPTIONS = {"postgresql": "it has a test of its own here"}
NOTICE_SECONDS = 90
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


def noticed(aw: CommandLine, kubectl: Callable[..., str], name: str) -> dict[str, Any]:
    """Return the health once the portal has noticed a fault unasked; the pod must be as it was."""
    began = time.monotonic()
    aw.wait_for(lambda: aw.health(name)["verdict"] != "healthy", NOTICE_SECONDS, "the fault is noticed")
    print(f"The fault was noticed after {time.monotonic() - began:.0f} s.")
    statuses = json.loads(kubectl("-n", name, "get", "pod", f"{name}-0", "-o", "json"))["status"]["containerStatuses"]
    assert {(one["ready"], one["restartCount"]) for one in statuses} == {(True, 0)}
    return dict(aw.health(name))


def passes_by_itself(aw: CommandLine, kubectl: Callable[..., str], name: str) -> None:
    """Wait until the repeated probe has run, and found nothing."""
    pod = json.loads(kubectl("-n", name, "get", "pod", f"{name}-0", "-o", "json"))["spec"]
    (container,) = (one for one in pod["containers"] if one.get("livenessProbe", {}).get("failureThreshold") == NEVER)
    run = partial(kubectl, "-n", name, "exec", f"{name}-0", "-c", container["name"], "--")
    aw.wait_for(lambda: "probe.log" in run("ls", "/tmp"), 60, "the kubelet runs the probe")
    if "canary.sh" in str(container["command"]):
        aw.wait_for(lambda: "Created topic" in run("cat", "/tmp/canary.log", check=False), 90, "the producer starts")
    run(*(word.replace("$$", "$") for word in container["livenessProbe"]["exec"]["command"]))
    assert (run("cat", "/tmp/probe.log"), aw.health(name)["verdict"]) == ("", "healthy")


def test_a_read_only_database_has_failed_until_it_takes_writes_again(aw, kubectl, name, install):
    def set_read_only(state: str) -> None:
        kubectl("-n", name, "exec", f"{name}-0", "--", "bash", "-c", READ_ONLY.format(state))

    assert install("postgresql", SMALL)["state"] == "done"
    assert aw.json("services", "test", name)["result"] == {"tests": [f"{name}-test"]}
    passes_by_itself(aw, kubectl, name)
    set_read_only("on")
    health = noticed(aw, kubectl, name)
    words = aw.json("services", "probe", name, code=1)["error"]["detail"]
    assert "does not accept writes" in words and "read-only transaction" in words
    assert (health["verdict"], health["reason"]) == ("failed", words)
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
    passes_by_itself(aw, kubectl, name)
    kubectl("-n", name, "exec", f"{name}-0", *(["-c", "tools"] if package == "nats" else []), "--", shell, "-c", breaks)
    health = noticed(aw, kubectl, name)
    assert health["verdict"] == ("degraded" if package == "rabbitmq" else "failed") and words in health["reason"]


def test_a_valkey_cluster_passes_with_a_password_that_its_pods_get_without_a_restart(aw, name, install):
    values = {"replicas": 3, "cluster": {"enabled": True, "copies": 0}, **SMALL}
    assert install("valkey", values)["state"] == "done"
    changed = aw.json("services", "change", name, "--set", "auth.password=another-password-1", "--wait")
    assert [step["state"] for step in changed["steps"] if step["name"] == "probe"] == ["done"]
