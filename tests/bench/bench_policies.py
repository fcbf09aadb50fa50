"""What the sweep costs for 10 000 services with policies, without the operations that it requests."""

from __future__ import annotations

import random
import time
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

from tests.bench.result import Result

SERVICES, CLUSTERS, MINUTES, GOAL = 10_000, 50, 15, 1.0
NOTE = "two daily schedules and disk growth each, an autoscaler for one in ten; without PostgreSQL and HTTP"


def measure() -> Iterator[Result]:
    """Return the worker's CPU seconds a minute, over the longest interval at which a policy is evaluated."""
    import django

    django.setup()
    from django.conf import settings
    from django.core.management import call_command

    from services.policies.models import Action, Policy
    from tests.services.policies import readings
    from tests.services.policies.world import World

    call_command("migrate", verbosity=0)
    settings.CONNECTOR = readings.CONNECTOR
    world, used = World(), 0.0
    _populate(world)
    for _ in range(MINUTES * 4):
        world.now += timedelta(seconds=15)
        before = time.process_time()
        world.sweep()
        used += time.process_time() - before
        world.end_operations()
    assert Policy.objects.filter(kind="disk", note="50 % full.").count() > 0.95 * SERVICES
    assert Policy.objects.filter(kind="load", note__startswith="An autoscaler").count() > 0.09 * SERVICES
    note = f"{NOTE}; {Action.objects.exclude(operation=None).count()} operations requested"
    each = used / MINUTES
    yield Result(f"Policies of {SERVICES} services", each, None, "CPU s a minute", f"≤ {GOAL:g}", each <= GOAL, note)


def _populate(world: Any) -> None:
    """Create services and policies as they are after a day of running."""
    from django.db import connection

    from services.core.models import Service
    from services.policies.models import Policy
    from services.policies.rules import autoscalers
    from tests.services.policies import readings
    from tests.support import factories

    chance, policies = random.Random(1), []
    load = {"component": "server", "minimum": 1, "maximum": 4, "metric": "cpu", "target": 70, "down_after_minutes": 10}
    working = {"conditions": [{"type": "AbleToScale", "status": "True"}]}

    def add(service: Service, kind: str, spec: dict[str, Any], seconds: int, **fields: Any) -> None:
        times = {"saved_at": world.now, "next_at": world.now + timedelta(seconds=seconds)}
        policies.append(Policy(service=service, kind=kind, key=str(len(policies)), spec=spec, **times, **fields))

    for number in range(CLUSTERS):
        cluster = factories.cluster(world.organization, server=f"https://192.0.2.{number + 1}:6443")
        answers, tick = readings.attach(cluster), 900 - (int(world.now.timestamp()) + cluster.pk.int) % 900
        answers.autoscalers = [{"spec": autoscalers.spec_of(load), "status": working}]
        facts = {"organization": world.organization, "package": world.package, "version": world.package.latest}
        facts |= {"cluster": cluster, "namespace": "default", "applied_generation": 1}
        names = [f"shop-{place}" for place in range(SERVICES // CLUSTERS)]
        services = [Service(name=name, objects_seen=readings.seen(name, "Deployment"), **facts) for name in names]
        for place, service in enumerate(Service.objects.bulk_create(services)):
            answers.fills["default", f"data-{service.name}-0"] = (4 * readings.GIB, 8 * readings.GIB)
            add(service, "disk", {"path": "size", "limit": "20Gi", "percent": 85}, tick)
            actions = [("scale", "server", 2), ("scale", "server", 1)]
            if place % 10 == 0:
                add(service, "load", load, tick, memory={"workloads": [service.name]})
                actions = [("suspend", "", None), ("resume", "", None)]
            for action, component, replicas in actions:
                minute = chance.randrange(1, 1440)
                spec = {"action": action, "component": component, "replicas": replicas, "time_zone": "UTC"}
                add(service, "schedule", spec | {"cron": f"{minute % 60} {minute // 60} * * *"}, minute * 60)
    Policy.objects.bulk_create(policies, batch_size=2000)
    connection.cursor().execute("ANALYZE")
