"""Decides when Patroni may start on this server.

Until one server has held the lock, Patroni would promote whichever starts first. So while the lock is new (at an
install, with or without data, and while a primary without Patroni still runs) the servers run as plain replicas and
publish their positions on their pods. The one that is furthest ahead starts Patroni, and the others follow.
"""

import json
import shutil
import signal
import subprocess
import sys
import time

import cluster
import server
from server import DATA, NAME, POD, WalPosition

POSITION = "anywhere/position"


class Joining:
    """A server on its way to Patroni."""

    def __init__(self) -> None:
        self.replica: subprocess.Popen[bytes] | None = None
        self.followed = self.message = self.published = ""
        self.last_seen: WalPosition | None = None
        self.progress = server.ReplayProgress()

    def tell(self, message: str) -> None:
        """Log what the server waits for, once."""
        if message != self.message:
            server.say(message)
        self.message = message

    def may_start(self) -> bool:
        """Take one step, and return whether Patroni may start."""
        lock, has_data = cluster.state("leader"), (DATA / "PG_VERSION").exists()
        if "acquireTime" in lock:
            self.tell("joining the other servers")
            return has_data or server.can_be_copied(lock.get("leader", ""))
        pods, config = cluster.pods(), cluster.state("config")
        plain = {name: server.position(name) for name, pod in pods.items() if cluster.SCOPE_LABEL not in pod["labels"]}
        primary = next((name for name, position in plain.items() if position and position.is_primary), "")
        if primary:
            self.follow(primary, pods[primary], has_data)
            return False
        if has_data and (DATA / "standby.signal").exists():
            self.run_replica(self.followed)
        if has_data and self.position() is None:
            return False
        mine = self.last_seen if has_data else None
        if (published := json.dumps(mine)) != self.published:
            cluster.patch(f"pods/{POD}", annotations={POSITION: published})
            self.published = published
        known = {name: position for name, position in plain.items() if position}
        for name, pod in pods.items():
            if POSITION in pod["annotations"]:
                known[name] = WalPosition(*json.loads(pod["annotations"][POSITION]) or (0, False, 0))
        known[POD] = mine or WalPosition(0, False, 0)
        return self.is_first(known, int(config["replicas"]), f"{NAME}-{config['primary']}")

    def is_first(self, known: dict[str, WalPosition], replicas: int, preferred: str) -> bool:
        """Return whether this server is to be the first primary; create the database if no server has one."""
        silent = sorted({f"{NAME}-{number}" for number in range(replicas)} - known.keys())
        # A primary that never ran under Patroni has not been replaced behind its back.
        is_undisputed = known[POD].is_primary and not (DATA / "patroni.dynamic.json").exists()
        if silent and not is_undisputed:
            self.tell(f"waiting for {', '.join(silent)}, which may have later data")
            return False
        first = max(known, key=lambda name: (known[name], name == preferred, -cluster.ordinal(name)))
        if first != POD:
            self.tell(f"waiting for {first} to become the primary")
            return False
        if not (DATA / "PG_VERSION").exists() and not server.run("create"):
            sys.exit(1)
        return True

    def position(self) -> WalPosition | None:
        """Return the position of the data here; None while a replica still replays its WAL."""
        if self.replica is None:
            output = subprocess.check_output(server.data_command("timeline"), text=True)
            self.last_seen = WalPosition(int(output), True, 0)
            return self.last_seen
        before, self.last_seen = self.last_seen, server.position()
        return before if before == self.last_seen else None

    def follow(self, primary: str, pod: cluster.Object, has_data: bool) -> None:
        """Replicate from a primary that runs without Patroni, so that the rollout goes on and reaches it."""
        self.tell(f"following {primary} until it restarts with Patroni")
        if cluster.ROLE_LABEL not in pod["labels"]:  # where Helm's hooks do not run
            cluster.patch(f"pods/{primary}", labels={cluster.ROLE_LABEL: "primary"})
        if self.published:
            cluster.patch(f"pods/{POD}", annotations={POSITION: None})
            self.published = ""
        if has_data and self.progress.is_stuck(primary):
            self.stop_replica()
            DATA.rename(partial := DATA.with_name("partial"))
            shutil.rmtree(partial)
        elif has_data or server.run("copy", server.address(primary)):
            self.run_replica(primary)

    def run_replica(self, primary: str) -> None:
        """Keep PostgreSQL running as a replica of `primary`, or of nobody."""
        if self.replica is None or self.replica.poll() is not None or primary != self.followed:
            self.stop_replica()
            self.replica = subprocess.Popen(server.data_command("replica", primary and server.address(primary)))
            self.followed = primary

    def stop_replica(self) -> None:
        """Stop PostgreSQL if it runs."""
        while self.replica is not None and self.replica.poll() is None:
            self.replica.send_signal(signal.SIGINT)
            time.sleep(0.1)
        self.replica = None


def join() -> None:
    """Return when Patroni may start, with PostgreSQL stopped."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    # A shell's background process ignores SIGINT, as would its children.
    signal.signal(signal.SIGINT, lambda *_: sys.exit(0))
    joining, is_reset = Joining(), False
    try:
        while True:
            try:
                if not is_reset:  # what an earlier container of this pod has left
                    labels, annotations = {cluster.ROLE_LABEL: None}, {"status": None, POSITION: None}
                    cluster.patch(f"pods/{POD}", labels=labels, annotations=annotations)
                    is_reset = True
                if joining.may_start():
                    return
            except cluster.UNREACHABLE as error:
                joining.tell(f"waiting for Kubernetes: {error}")
            time.sleep(0.5)
    finally:
        joining.stop_replica()
