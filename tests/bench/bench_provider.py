"""A provider's dashboard at 10 000 managed services of 500 customers, and its messages when 1000 of them fail.

The peer is the page that lists one organization's 10 000 services, without the requests of its side bar. Each
managed service has had one outage, and the dashboard is timed while the 1000 are down.
"""

from __future__ import annotations

import statistics
import time
from collections.abc import Iterator, Sequence
from datetime import timedelta

import django

from tests.bench.bench_home import BusyOrganization
from tests.bench.result import Result
from tests.support import receivers

CUSTOMERS, EACH, FAILING_EACH, ROUNDS = 500, 20, 2, 9
GOAL = 2.0
EVALUATIONS, EVALUATION_SECONDS = 7, 10.0
FIRST_CARD = ("incidents/?open=true", "managed/?limit=100")
OVERVIEW = (*FIRST_CARD, "packages/", "adoption/", "trends/", "rollouts/")
DASHBOARD = (*OVERVIEW, "customers/")
PARTS = {"A provider's overview": OVERVIEW, "Its incidents and services": FIRST_CARD, "Its customers": ("customers/",)}
SERVICES = ("services/summaries/", "services/totals/")


def measure() -> Iterator[Result]:
    """Return the messages to the provider, and the time and the queries of its dashboard."""
    django.setup()
    from django.conf import settings
    from django.test.utils import setup_databases, setup_test_environment, teardown_databases

    setup_test_environment()
    settings.ALLOW_LOOPBACK_CLUSTERS = True
    databases = setup_databases(verbosity=0, interactive=False)
    try:
        yield from _measure()
    finally:
        teardown_databases(databases, verbosity=0)


class BusyProvider:
    """A provider that manages every service of its one package."""

    def __init__(self) -> None:
        from tests.support import factories

        owner = factories.user()
        self.organization, self.client = factories.organization(owner=owner), factories.client(owner)
        self.package = factories.package("queue", factories.provider(self.organization, "busy"))
        factories.incident(self.package)  # an empty list of incidents takes a query less

    def add_customers(self, count: int) -> None:
        """Add organizations with their services."""
        from django.db import connection
        from django.utils import timezone

        from services.core.models import ManagementGrant, Revision, Service, Sighting
        from services.metering.actions.recording import record
        from tests.support import factories

        now, version = timezone.now(), self.package.latest
        since = now - timedelta(days=40)
        facts = {"package": self.package, "version": version, "applied_generation": 1, "created_at": since}
        facts |= {"namespace": "default", "verdict": "healthy", "observed_at": now}
        services = [
            Service(organization=cluster.organization, cluster=cluster, name=f"queue-{number}", **facts)
            for cluster in (factories.cluster(factories.organization()) for _ in range(count))
            for number in range(EACH)
        ]
        Service.objects.bulk_create(services, batch_size=2000)
        terms = {"provider": self.package.provider, "availability_targets": {"*": 99.9}, "created_at": since}
        ManagementGrant.objects.bulk_create(
            ManagementGrant(service=service, organization=service.organization, **terms) for service in services
        )
        Revision.objects.bulk_create(
            Revision(service=service, number=1, version=version, kind="install", created_at=since)
            for service in services
        )
        history = {since: "healthy", now - timedelta(minutes=90): "failed", now - timedelta(minutes=80): "healthy"}
        for at, verdict in history.items():
            Sighting.objects.bulk_create(
                Sighting(service=service, kind="health", at=at, reason=verdict) for service in services
            )
        with connection.cursor() as cursor:
            cursor.execute("ANALYZE")  # as autovacuum does within a minute
        record(since)

    def messages_about_failures(self) -> int:
        """Let some services of each customer fail; return what the provider's webhook gets within a minute."""
        from django.utils import timezone

        from anywhere.alerts.models import Evaluation
        from anywhere.alerts.operations import evaluate, outbox
        from anywhere.alerts.senders.webhook import new_secret
        from tests.support import factories

        self.package.provider.incidents.all().delete()
        now = timezone.now()
        Evaluation.objects.update_or_create(
            pk=1, defaults={"evaluated_at": now - timedelta(seconds=20), "resumed_at": now - timedelta(hours=1)}
        )
        failing = self.package.services.filter(name__in=[f"queue-{number}" for number in range(FAILING_EACH)])
        failing.update(verdict="failed", health_code="container.exited", health_since=now, observed_at=now)
        with receivers.hook() as hook:
            factories.channel(self.organization, "webhook", {"secret": new_secret()}, settings={"url": hook.url})
            for _ in range(EVALUATIONS):
                due = time.monotonic() + EVALUATION_SECONDS
                evaluate.evaluate()
                for channel in outbox.channels_with_due_notices():
                    outbox.send_due(channel)
                time.sleep(max(0, due - time.monotonic()))
            assert self.package.provider.incidents.get().alerts.count() == CUSTOMERS * FAILING_EACH
            return len(hook.requests)

    def milliseconds(self, paths: Sequence[str]) -> float:
        """Return how long these requests take, one after the other."""
        started = time.perf_counter()
        for path in paths:
            answer = self.client.get(f"/api/v1/providers/busy/{path}", headers={"Accept-Encoding": "gzip"})
            assert answer.status_code == 200, path
        return (time.perf_counter() - started) * 1000

    def queries(self) -> int:
        """Return the number of queries of all the dashboard's requests."""
        from django.db import connection
        from django.test.utils import CaptureQueriesContext

        self.milliseconds(DASHBOARD)
        with CaptureQueriesContext(connection) as captured:
            self.milliseconds(DASHBOARD)
        return len(captured)


def _measure() -> Iterator[Result]:
    provider = BusyProvider()
    provider.add_customers(5)
    few = provider.queries()
    provider.add_customers(CUSTOMERS - 5)
    messages = provider.messages_about_failures()
    yield Result(
        "Messages about 1000 failures of one version", messages, None, "messages", "1", messages == 1, is_required=True
    )
    organization = BusyOrganization()
    organization.grow(CUSTOMERS * EACH)
    many, goal = provider.queries(), "the same at 100 and 10 000 services"
    yield Result("queries of the dashboard", many, few, "queries", goal, many == few, is_required=True)
    callers = dict.fromkeys(DASHBOARD, provider) | dict.fromkeys(SERVICES, organization)
    # Interleaved, so that all run under the same machine load.
    rounds = [{path: caller.milliseconds([path]) for path, caller in callers.items()} for _ in range(ROUNDS)]
    medians = {path: statistics.median(times[path] for times in rounds) for path in callers}
    peer = sum(medians[path] for path in SERVICES)
    for name, paths in PARTS.items():
        ours = sum(medians[path] for path in paths)
        parts = ", ".join(f"{path.partition('?')[0]} {medians[path]:.0f} ms" for path in (*paths, *SERVICES))
        yield Result(name, ours, peer, "ms", f"≤ {GOAL:g} times the list", ours <= GOAL * peer, parts)
