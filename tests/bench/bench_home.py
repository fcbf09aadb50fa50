"""All requests of Home at 10 000 services in 20 projects, versus all those of the list of services.

The side bar asks for the overview and the projects on every page, so both pages have these two. One service in a
hundred has failed, and one database in ten has no backups.
"""

from __future__ import annotations

import statistics
import time
from collections.abc import Iterator, Sequence
from typing import Any

import django
import yaml

from tests.bench.result import Result
from tests.support.bundled import definition_of

ROWS, PROJECTS, ROUNDS = 10_000, 20, 15
GOAL = 2.0
SIDE_BAR = ("overview/", "projects/?limit=200")
HOME = (*SIDE_BAR, "attention/")
SERVICES = (*SIDE_BAR, "services/summaries/", "services/totals/")


def measure() -> Iterator[Result]:
    """Return the median time of each page's requests, and Home's queries at 100 and at 10 000 services."""
    django.setup()
    from django.test.utils import setup_databases, setup_test_environment, teardown_databases

    setup_test_environment()
    databases = setup_databases(verbosity=0, interactive=False)
    try:
        yield from _measure()
    finally:
        teardown_databases(databases, verbosity=0)


class BusyOrganization:
    """An organization in which each app is bound to its own database."""

    def __init__(self) -> None:
        from anywhere.alerts.models import Channel
        from tests.support import factories

        owner = factories.user()
        self.row, self.client = factories.organization(owner=owner), factories.client(owner)
        self.cluster, self.pairs = factories.cluster(self.row), 0
        self.database, self.app = _bundled("postgresql"), _bundled("webapp")
        Channel.objects.create(organization=self.row, name="team", kind="webhook")
        for number in range(PROJECTS):
            project = self.row.projects.create(name=f"p{number}")
            project.environments.create(name="production", cluster=self.cluster, namespace=project.name)

    def grow(self, count: int) -> None:
        """Add services until there are `count`."""
        from django.db import connection
        from django.utils import timezone

        from services.backups.models import BackupSchedule, VolumeBackup, VolumeRepository
        from services.core.models import Service

        services, protected, now = [], [], timezone.now()
        for number in range(self.pairs, count // 2):
            shared = {
                "organization": self.row, "cluster": self.cluster, "namespace": f"p{number % (PROJECTS + 1)}",
                "applied_generation": 1, "verdict": "healthy" if number % 100 else "failed",
            }  # fmt: skip
            database = Service(name=f"db-{number}", **self.database, **shared, objects_seen={"claims": [{"name": "d"}]})
            bound = {"bindings": {"database": f"db-{number}-binding"}}
            services += [database, Service(name=f"app-{number}", **self.app, **shared, values=bound)]
            protected += [database] if number % 10 else []
        self.pairs = count // 2
        Service.objects.bulk_create(services, batch_size=2000)
        BackupSchedule.objects.bulk_create(
            BackupSchedule(service=one, enabled=True, cron="0 3 * * *", saved_at=now) for one in protected
        )
        stores = VolumeRepository.objects.bulk_create(VolumeRepository(service=one, volume="d") for one in protected)
        VolumeBackup.objects.bulk_create(
            VolumeBackup(repository=one, snapshot="a", taken_at=now, bytes=1) for one in stores
        )
        with connection.cursor() as cursor:
            cursor.execute("ANALYZE")  # as autovacuum does within a minute

    def milliseconds(self, paths: Sequence[str]) -> float:
        """Return how long these requests take, one after the other."""
        started = time.perf_counter()
        for path in paths:
            answer = self.client.get(
                f"/api/v1/organizations/{self.row.slug}/{path}", headers={"Accept-Encoding": "gzip"}
            )
            assert answer.status_code == 200
        return (time.perf_counter() - started) * 1000

    def queries(self) -> int:
        """Return the number of Home's queries."""
        from django.db import connection
        from django.test.utils import CaptureQueriesContext

        self.milliseconds(HOME)
        with CaptureQueriesContext(connection) as captured:
            self.milliseconds(HOME)
        return len(captured)


def _bundled(chart: str) -> dict[str, Any]:
    from anywhere.launcher.paths import ROOT
    from tests.support import factories

    package, folder = factories.package(), ROOT / "helm-charts" / chart
    package.versions.update(
        definition=definition_of(folder),
        values=yaml.safe_load((folder / "values.yaml").read_text()),
    )
    return {"package": package, "version": package.latest}


def _measure() -> Iterator[Result]:
    organization = BusyOrganization()
    organization.grow(100)
    few = organization.queries()
    organization.grow(ROWS)
    many = organization.queries()
    # Interleaved, so that all run under the same machine load.
    rounds = [{path: organization.milliseconds([path]) for path in (*HOME, *SERVICES)} for _ in range(ROUNDS)]
    each = {path: statistics.median(one[path] for one in rounds) for path in rounds[0]}
    ours, peer = (sum(each[path] for path in page) for page in (HOME, SERVICES))
    parts = ", ".join(f"{path.partition('?')[0]} {took:.0f} ms" for path, took in each.items())
    yield Result("Home at 10 000 services", ours, peer, "ms", f"≤ {GOAL:g} times the list", ours <= GOAL * peer, parts)
    goal = "the same at 100 and 10 000 services"
    yield Result("queries of Home", many, few, "queries", goal, many == few, is_required=True)
