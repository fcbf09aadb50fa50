"""What syncing costs: Kafka and the object store with their defaults, beside the same servers that do not sync.

On the cluster of $KUBECONFIG, with the plan Small. The cost depends on the disk.
"""

from __future__ import annotations

import os
import re
import statistics
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from tests.bench.cluster import install, kubectl, portal_on_cluster, some_namespace
from tests.bench.result import Result
from tests.cluster.charts import s3_client
from tests.cluster.path.commands import address, binding

GOAL, PAIRS, RECORDS, CLIENTS = 0.25, 3, 100_000, 4
PRODUCE = f"""
. /etc/kafka/settings/admin.sh
kafka topics --create --topic t$$ --partitions 3
sync
KAFKA_HEAP_OPTS=-Xmx128m kafka producer-perf-test --topic t$$ --num-records {RECORDS} --record-size 1000 --throughput -1
"""


def measure() -> Iterator[Result]:
    """Return the medians of alternating runs, after one of each that warms the servers up."""
    if not os.environ.get("KUBECONFIG"):
        print("  syncing: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (_, client), some_namespace() as space:
        reachable = {"resources": {"memory": "1Gi"}, "networkPolicy": {"clients": "anywhere"}}
        install(client, "object-store", "store-synced", space, values=reachable)
        install(client, "object-store", "store-unsynced", space, values={**reachable, "sync": False})
        yield _compare("Uploading objects of 4 KB", "objects/s", "store", partial(_upload, space, 1000, 4000))
        yield _compare("Uploading objects of 16 MB", "objects/s", "store", partial(_upload, space, 16, 16_000_000))
        roomy = {"resources": {"memory": "2Gi"}}
        install(client, "kafka", "log-synced", space, values=roomy)
        install(client, "kafka", "log-unsynced", space, values={**roomy, "settings": {"sync": "never"}})
        yield _compare("Producing records of 1 KB", "MB/s", "log", partial(_produce, space))


def _compare(name: str, unit: str, prefix: str, rate: Callable[[str], float]) -> Result:
    pairs = [(rate(f"{prefix}-synced"), rate(f"{prefix}-unsynced")) for _ in range(1 + PAIRS)][1:]
    synced, unsynced = map(statistics.median, zip(*pairs, strict=True))
    note = f"peer: without syncing; {PAIRS} pairs; load {os.getloadavg()[0]:.1f}"
    return Result(name, synced, unsynced, unit, f"ratio ≥ {GOAL}", synced / unsynced >= GOAL, note)


def _upload(space: str, count: int, size: int, service: str) -> float:
    bound, content = binding(kubectl, space, f"{service}-binding"), os.urandom(size)
    s3 = s3_client.store(f"{address(kubectl, space, f'{service}-0')}:8333", bound)
    os.sync()
    started = time.monotonic()
    with ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(lambda key: s3.put_object(Bucket="data", Key=f"{started}/{key}", Body=content), range(count)))
    return count / (time.monotonic() - started)


def _produce(space: str, service: str) -> float:
    output = kubectl("-n", space, "exec", f"{service}-0", "-c", "kafka", "--", "bash", "-ec", PRODUCE, seconds=600)
    (sent,) = re.findall(rf"^{RECORDS} records sent, ([0-9.]+) records/sec", output, re.MULTILINE)
    return float(sent) / 1000
