"""The processor time of beat, a worker and PostgreSQL at rest, with 1 000 clusters and 50 000 services in the database.

One empty practice cluster answers for all clusters. Backup schedules are judged for alerts, but not synced.
"""

from __future__ import annotations

import os
import re
import secrets
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from typing import Any

from tests.bench.bench_watcher import practice_server, registered
from tests.bench.result import Result

ORGANIZATIONS, CLUSTERS, SERVICES_EACH, BACKED_UP_EACH = 200, 1000, 50, 10
WARM_UP, WINDOW, GOAL_CORES, GOAL_WAIT = 35, 60, 0.3, 30


def measure() -> Iterator[Result]:
    """Return the cores in use, and the longest wait of a due task."""
    import django

    django.setup()
    from django.core.management import call_command
    from django.utils import timezone

    from anywhere.alerts import selectors
    from anywhere.clusters.models import Cluster
    from anywhere.operations import backlog

    call_command("migrate", verbosity=0)
    with tempfile.TemporaryDirectory(prefix="anywhere-bench-") as folder, practice_server(Path(folder)) as server:
        seed(server.cluster(Path(folder)))
        with (
            _celery("worker", "--pool", "threads", "--without-gossip", "--without-mingle") as worker,
            _celery("beat", "--schedule", f"{folder}/schedule") as beat,
        ):
            time.sleep(WARM_UP)
            processes = {"worker": worker, "beat": beat, "PostgreSQL": _postmaster()}
            before, began, wait = {name: _seconds(pid) for name, pid in processes.items()}, timezone.now(), 0.0
            while (now := timezone.now()) < began + timedelta(seconds=WINDOW):
                wait = max(wait, (now - (backlog.state().oldest_since or now)).total_seconds())
                time.sleep(1)
            cores = {name: (_seconds(pid) - before[name]) / WINDOW for name, pid in processes.items()}
    read, total = Cluster.objects.filter(inventory_at__gt=began).count(), sum(cores.values())
    assert read > 0.5 * CLUSTERS * WINDOW / 300, f"only {read} inventories were read"
    assert not selectors.is_evaluation_late(now), "alerts were not evaluated"
    note = ", ".join(f"{name} {used:.3f}" for name, used in cores.items()) + f"; {read} inventories"
    yield Result("Periodic work at rest", total, None, "cores", f"≤ {GOAL_CORES}", total <= GOAL_CORES, note)
    yield Result("Longest wait of due work", wait, None, "s", f"≤ {GOAL_WAIT}", wait <= GOAL_WAIT)


def seed(session: Any) -> None:
    """Fill the database as it is after a day of running."""
    from django.db import connection
    from django.utils import timezone

    from anywhere.clusters.models import Cluster
    from services.healing import policy
    from services.metering.actions import recording
    from tests.support import factories

    organizations = [factories.organization() for _ in range(ORGANIZATIONS)]
    packages = [factories.package() for _ in range(SERVICES_EACH)]
    clusters = [registered(session) for _ in range(CLUSTERS)]
    for number, cluster in enumerate(clusters):
        cluster.organization, cluster.reachable = organizations[number % ORGANIZATIONS], True
        cluster.name = cluster.identity = f"cluster-{number}"
        cluster.save()
        _add_services(cluster, packages)
    connection.cursor().execute("SET statement_timeout = 0; ANALYZE")
    policy.BATCH = CLUSTERS * SERVICES_EACH
    policy.add_and_wake(timezone.now())
    recording.record(timezone.now())
    connection.cursor().execute("VACUUM ANALYZE")
    for number, cluster in enumerate(clusters):
        due_at = timezone.now() + timedelta(seconds=300 * number / CLUSTERS)
        Cluster.objects.filter(pk=cluster.pk).update(inventory_due_at=due_at)


def _add_services(cluster: Any, packages: list[Any]) -> None:
    from services.backups.models import BackupSchedule, VolumeRepository
    from services.core.models import Service

    seen = {"requested": {"cpu": 0.5, "memory": 2**30}, "others": [secrets.token_hex(20) for _ in range(20)]}
    facts = {"organization": cluster.organization, "cluster": cluster, "namespace": "default", "verdict": "healthy"}
    facts |= {"applied_generation": 1, "objects_seen": seen}
    services = [Service(package=package, version=package.latest, name=package.name, **facts) for package in packages]
    for service in services:
        service.rendered_secrets = []
    backed_up = Service.objects.bulk_create(services)[:BACKED_UP_EACH]
    schedule = {"enabled": True, "cron": "0 3 * * *", "saved_at": cluster.created_at}
    BackupSchedule.objects.bulk_create(BackupSchedule(service=service, **schedule) for service in backed_up)
    VolumeRepository.objects.bulk_create(VolumeRepository(service=service, volume="data") for service in backed_up)


@contextmanager
def _celery(*arguments: str) -> Iterator[int]:
    from anywhere.launcher.commands import CELERY

    command = [sys.executable, "-m", "celery", "--app", CELERY, *arguments]
    with tempfile.TemporaryFile("w+") as log, subprocess.Popen(command, stdout=log, stderr=log) as process:
        try:
            yield process.pid
        finally:
            process.kill()
        log.seek(0)
        failures = [line for line in log if re.search(r"[._]failed|\.stuck|\.not_read|Traceback", line)]
        assert not failures, failures[0]


def _postmaster() -> int:
    from django.db import connection

    return int(_stat(connection.connection.info.backend_pid)[1])


def _stat(pid: int | str) -> list[str]:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    except OSError:  # it has ended
        return []


def _seconds(pid: int) -> float:
    """Return the processor time of a process and its children, running or ended."""
    children = [stat for path in Path("/proc").glob("[0-9]*") if (stat := _stat(path.name))[1:2] == [str(pid)]]
    return sum(int(ticks) for stat in (_stat(pid), *children) for ticks in stat[11:15]) / os.sysconf("SC_CLK_TCK")
