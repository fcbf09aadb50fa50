"""The procedures of several servers: procedures.py test-failover | promote."""

import os
import sys
import time

import cluster
import server

WRITE = "CREATE TEMPORARY TABLE failover_test () ON COMMIT DROP"


def test_failover() -> None:
    """Have Patroni replace the primary while writing through the Service, and say for how long writes paused."""
    former, replicas = cluster.leader(), cluster.streaming()
    if not server.is_primary(former) or not replicas:
        sys.exit(
            "Nothing was changed: a failover needs a primary and a replica that follows it. Check the servers' logs."
        )
    written = [time.monotonic()]

    def successor_writes() -> bool:
        leader = cluster.leader()
        if server.query(WRITE, os.environ["SERVICE"]) is None:
            return False
        written.append(time.monotonic())
        return leader not in ("", former)

    if not cluster.switch_over(former, None, successor_writes, 90):
        sys.exit(f"No replica accepted writes in place of {former} within 90 seconds. Check the servers' logs.")
    pause = max(after - before for before, after in zip(written, written[1:], strict=False))
    print(f"{cluster.leader()} took over from {former}. Writes paused for {pause:.0f} s.", flush=True)
    if not cluster.becomes_true(lambda: former in cluster.streaming(), 180):
        sys.exit(f"{former} has not come back as a replica within three minutes. Check its log.")
    print(f"{former} is a replica now.")


def promote() -> None:
    """Promote the replica that is furthest ahead, although Patroni cannot tell that it has every commit."""
    positions = {pod: position for pod in cluster.members() if (position := server.position(pod))}
    if not positions:
        sys.exit("No server responds. Check their logs.")
    best = max(positions, key=lambda pod: (positions[pod].is_primary, positions[pod]))
    if not positions[best].is_primary:
        cluster.request_switchover(None, best)
        if not cluster.becomes_true(lambda: server.is_primary(best), 120):
            sys.exit(f"{best} did not become the primary. Its log says why.")
    print(f"{best} is the primary.")


if __name__ == "__main__":
    {"test-failover": test_failover, "promote": promote}[sys.argv[1]]()
