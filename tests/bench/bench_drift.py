"""The requests that a day of looking for drift sends to a cluster, counted by a practice cluster."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

from tests.bench.bench_watcher import practice_server, registered
from tests.bench.result import Result

SERVICES, HOURS, GOAL = 20, 24, 0.5
NOTE = f"a day of {SERVICES} healthy services of 9 objects each, times {1000 // SERVICES}"


def measure() -> Iterator[Result]:
    """Return the requests a second for 1 000 services."""
    import django

    django.setup()
    from django.conf import settings
    from django.core.management import call_command
    from django.utils import timezone

    from anywhere.clusters.connection import access_of
    from anywhere.clusters.gateways import open_cluster
    from anywhere.helm.gateway import ReleaseRequest
    from practice import client
    from services.healing import policy
    from services.policies.models import Policy
    from services.policies.operations import sweep
    from tests.support import factories
    from tests.support.charts import DEPLOYMENT, write_chart

    call_command("migrate", verbosity=0)
    config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: '{{ .Release.Name }}-%d'}, data: {mode: fast}}"
    objects = {"deployment.yaml": DEPLOYMENT} | {f"config-{number}.yaml": config % number for number in range(8)}
    with tempfile.TemporaryDirectory(prefix="anywhere-bench-") as folder, practice_server(Path(folder)) as server:
        session, chart = server.cluster(Path(folder)), write_chart(settings.CHART_CACHE, "web", objects)
        cluster = registered(session)
        with open_cluster(access_of(cluster)) as gateways:
            for number in range(SERVICES):
                one = factories.service(cluster.organization, f"web-{number}", cluster=cluster, verdict="healthy")
                gateways.helm.install_or_upgrade(ReleaseRequest(one.name, one.namespace, chart, owner=str(one.pk)))
        start = timezone.now()
        policy.add_and_wake(start)
        client.requests(server.home, session.id, clear=True)
        for minutes in range(1, HOURS * 60 + 1):
            sweep.sweep(cluster.pk, start + timedelta(minutes=minutes))
        requests = sum(one["requests"] for one in client.requests(server.home, session.id)["clients"].values())
    assert Policy.objects.filter(note="", memory__checked_at__gt=start.isoformat()).count() == SERVICES
    assert requests >= SERVICES * 2 * len(objects), "not every object was compared"
    rate = requests * 1000 / SERVICES / (HOURS * 3600)
    yield Result("Drift of 1000 services", rate, None, "requests a second", f"≤ {GOAL:g}", rate <= GOAL, NOTE)
