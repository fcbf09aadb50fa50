"""A thousand services fail at once: how many messages a mailbox and a webhook get, and how soon all are reported."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

from anywhere.web.connections import MailServer
from tests.bench.result import Result
from tests.support import receivers

SERVICES = 1000
MOST_MESSAGES, MOST_SECONDS = 5, 60.0
ROUND_SECONDS = 10.0  # the interval at which Celery beat schedules an evaluation


def measure() -> Iterator[Result]:
    """Return the messages to each receiver within the minute, and the seconds until all alerts were sent."""
    import django

    django.setup()
    from django.conf import settings
    from django.core.management import call_command

    call_command("migrate", verbosity=0)
    with receivers.mailbox() as box, receivers.hook() as hook:
        settings.MAIL_SERVER = MailServer("127.0.0.1", box.port)
        settings.ALLOW_LOOPBACK_CLUSTERS = True
        organization = _organization(hook.url)
        began = time.monotonic()
        _fail(organization)
        told = 0.0
        while time.monotonic() - began < MOST_SECONDS:
            _round()
            if not told and _told(hook) == SERVICES and box.mails:
                told = time.monotonic() - began
            time.sleep(ROUND_SECONDS - (time.monotonic() - began) % ROUND_SECONDS)
        messages = max(len(box.mails), len(hook.requests))
    yield Result(f"Messages about {SERVICES} alerts at once", messages, None, "messages", f"≤ {MOST_MESSAGES}",
                 0 < messages <= MOST_MESSAGES, "to each receiver within a minute", is_required=True)  # fmt: skip
    yield Result("Until all of them were told", told or MOST_SECONDS, None, "s", f"≤ {MOST_SECONDS:.0f} s", told > 0,
                 is_required=True)  # fmt: skip


def _organization(url: str) -> Any:
    """Return an organization with both channels, whose alerts have been evaluated for a while."""
    from django.utils import timezone

    from anywhere.alerts.models import Evaluation
    from anywhere.alerts.senders.webhook import new_secret
    from tests.support import factories

    now = timezone.now()
    Evaluation.objects.update_or_create(
        pk=1, defaults={"evaluated_at": now - timedelta(seconds=20), "resumed_at": now - timedelta(hours=1)}
    )
    made = factories.organization()
    factories.channel(made, "email", settings={"to": ["oncall@example.com"]})
    factories.channel(made, "webhook", {"secret": new_secret()}, settings={"url": url})
    return made


def _fail(organization: Any) -> None:
    """Create the services as the watcher would record them just after they failed."""
    from django.utils import timezone

    from services.core.models import Service
    from tests.support import factories

    first, now = factories.service(organization), timezone.now()
    facts = {"verdict": "failed", "health_code": "container.exited", "health_since": now, "observed_at": now}
    facts |= {"cluster": first.cluster, "package": first.package, "version": first.version, "applied_generation": 1}
    Service.objects.filter(pk=first.pk).delete()
    Service.objects.bulk_create(
        Service(organization=organization, name=f"shop-{number}", namespace="default", **facts)
        for number in range(SERVICES)
    )


def _round() -> None:
    """Run the periodic tasks: evaluate alerts and send the due notices."""
    from anywhere.alerts.operations import evaluate, outbox
    from services.alerting.selectors import health_observations  # noqa: F401  (registers the source)

    if evaluate.evaluate():
        for channel in outbox.channels_with_due_notices():
            outbox.send_due(channel)


def _told(hook: Any) -> int:
    alerts = [one for request in hook.requests for one in json.loads(request.body)["data"]["alerts"]]
    return len({one["alert"] for one in alerts if one["event"] == "opened"})
