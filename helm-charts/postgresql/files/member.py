"""Runs Patroni on this server, and beside it what the chart's values ask of a running member."""

import base64
import json
import os
import sys
import threading
import time
from http.client import HTTPConnection
from pathlib import Path

import cluster
import join
import server
import urllib3.util.ssl_
from patroni.__main__ import main as patroni
from server import NAME, PASSWORDS, POD, SETTINGS

IP, PORT = os.environ["POD_IP"], 8008
APPLIED = "anywhere/primary"  # on Patroni's configuration: the last value of `primary` that was followed
PASSWORD = (PASSWORDS / "replication-password").read_text()


def configuration() -> cluster.Object:
    """Return Patroni's settings for this server. Those for all servers are in the ConfigMap SCOPE-config."""
    host, login = f"[{IP}]" if ":" in IP else IP, {"username": "replicator", "password": PASSWORD}
    return {
        "scope": cluster.SCOPE,
        "name": POD,
        "log": {"deduplicate_heartbeat_logs": True},
        "watchdog": {"mode": "off"},
        "kubernetes": {
            "namespace": (cluster.ACCOUNT / "namespace").read_text(),
            "labels": cluster.LABELS,
            "scope_label": cluster.SCOPE_LABEL,
            "role_label": cluster.ROLE_LABEL,
        },
        "restapi": {"listen": f"{host}:{PORT}", "connect_address": f"{host}:{PORT}", "authentication": login},
        "postgresql": {
            "listen": "*:5432",
            "connect_address": f"{host}:5432",
            "data_dir": str(server.DATA),
            "custom_conf": str(SETTINGS / "postgresql.conf"),
            "pgpass": "/dev/shm/patroni.pgpass",
            "use_unix_socket": True,
            "use_unix_socket_repl": True,
            "authentication": {"superuser": {"username": "postgres"}, "replication": login, "rewind": login},
            "parameters": {"unix_socket_directories": "/var/run/postgresql", "hba_file": str(SETTINGS / "pg_hba.conf")},
            "create_replica_methods": ["clone"],
            "clone": {"command": " ".join(server.data_command("clone"))},
        },
    }


def ask_patroni(method: str, path: str) -> tuple[int, bytes]:
    """Return the status and body of an answer from this server's Patroni."""
    login = base64.b64encode(f"replicator:{PASSWORD}".encode()).decode()
    connection = HTTPConnection(IP, PORT, timeout=120)
    try:
        connection.request(method, path, "{}" if method == "POST" else None, {"Authorization": f"Basic {login}"})
        response = connection.getresponse()
        return response.status, response.read()
    finally:
        connection.close()


class Duties:
    """What Patroni does not do itself. Each is tried again until it has succeeded."""

    def __init__(self) -> None:
        self.started_with = cluster.state("config")["config"]
        self.led_timeline = self.round = 0
        self.passwords: list[str] = []
        self.progress = server.ReplayProgress()

    def run(self) -> None:
        """Look after the server for as long as Patroni runs."""
        while True:
            time.sleep(1)
            self.round += 1
            try:
                code, body = ask_patroni("GET", "/primary")
                status = json.loads(body)
                if code == 200 and status["role"] == "primary" and "timeline" in status:
                    self.lead(status)
                elif status["role"] == "replica" and self.round % 5 == 0:
                    is_streaming = status.get("replication_state") == "streaming"
                    if self.progress.is_stuck("" if is_streaming else cluster.leader()):
                        ask_patroni("POST", "/reinitialize")
                    if is_streaming:
                        server.drop_superseded_slots(cluster.leader)
            except (*cluster.UNREACHABLE, ValueError, KeyError):
                continue

    def lead(self, status: cluster.Object) -> None:
        """Do the primary's duties."""
        if is_new := status["timeline"] != self.led_timeline:
            # A primary on a lost node keeps its label, and with it a share of the connections.
            for name, pod in cluster.pods().items():
                if name != POD and pod["labels"].get(cluster.ROLE_LABEL) == "primary":
                    cluster.patch(f"pods/{name}", labels={cluster.ROLE_LABEL: None})
            # A replica runs with the limits of its former primary; lower ones need a restart as the primary.
            is_due = status.get("pending_restart") and cluster.state("config")["config"] == self.started_with
            if is_due and ask_patroni("POST", "/restart")[0] != 200:
                return  # Patroni refuses until the promotion has ended
            server.run("archive_again")
            self.led_timeline = status["timeline"]
        # Replicas restart first, and cannot log in with a new password until the primary has it.
        passwords = [file.read_text() for file in sorted(PASSWORDS.glob("*password"))]
        if is_new or passwords != self.passwords:
            self.passwords = passwords if server.run("prepare") else []
        if self.round % 3 == 0:
            follow_value()


def follow_value() -> None:
    """Switch over once for each change of the value `primary`. After a failover the new primary stays."""
    config = cluster.state("config")
    wanted = f"{NAME}-{config['primary']}"
    if config.get(APPLIED) == wanted:
        return
    if wanted == POD:
        cluster.patch(f"configmaps/{cluster.SCOPE}-config", annotations={APPLIED: wanted})
    elif wanted in cluster.streaming():
        cluster.request_switchover(POD, wanted)


def main() -> None:
    """Become Patroni once it may start."""
    join.join()
    # The certificate authorities of many clusters lack extensions that Python demands since 3.13.
    urllib3.util.ssl_.VERIFY_X509_STRICT = 0
    file = Path("/dev/shm/patroni.yaml")
    file.write_text(json.dumps(configuration()))
    threading.Thread(target=Duties().run, daemon=True).start()
    Path("/tmp/busy").unlink()
    sys.argv[1:] = [str(file)]
    patroni()
