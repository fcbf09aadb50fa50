"""What is urgent happens in the cluster while the portal is stopped, and the portal reports it once it is back."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from anywhere.alerts.operations.evaluate import START
from services.alerting.selectors.role_observations import PLANNED
from tests.cluster.charts.certificates import SSL_REQUEST, serial
from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import Writer, numbers, primary, reachable, wait_for_copies
from tests.cluster.charts.release import Release
from tests.cluster.path.backup_storage import backup_store
from tests.cluster.path.commands import done, first_backup
from tests.cluster.path.told import telling_portal
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("recovery"), pytest.mark.alone]


@pytest.fixture
def told(kubeconfig, kubectl, tmp_path):
    with telling_portal(kubeconfig, tmp_path) as started, backup_store(started.aw, kubectl):
        yield started


def renew_certificates(database: Release, authority: Path) -> None:
    """Make each server's certificate a month old, and wait until a client gets another."""
    addresses = [pod.status.pod_ip for pod in database.pods()]
    before = {serial(address, 5432, authority, SSL_REQUEST) for address in addresses}
    for pod in database.pods():
        aged = ("touch", "-d", "31 days ago", "/var/run/postgresql/server.pem")
        database.execute(pod.metadata.name, *aged, container="postgresql")
    wait_for(lambda: not before & {serial(one, 5432, authority, SSL_REQUEST) for one in addresses}, "new ones", 45)


def test_a_failover_a_renewal_and_a_scheduled_backup_need_no_portal(told, kubectl, core_api, name, tmp_path):
    aw, database = told.aw, Release(name, name, Path(), "helm", "kubectl", core_api, tmp_path)
    (values := tmp_path / "values.json").write_text(json.dumps(reachable(database)))
    done(aw, "install", "postgresql", name, "--cluster", "real", "--plan", "standard", "--values", str(values))
    first_backup(aw, name)
    wait_for_copies(database, 2)
    (authority := tmp_path / "ca.crt").write_text(aw.run("connect", name, "--authority"))
    former = primary(database)
    due = (datetime.now(UTC) + PLANNED + timedelta(minutes=2)).replace(second=0, microsecond=0)
    cron = f"{due.minute} {due.hour} * * *"
    aw.run("backups", "schedule", name, "--cron", cron)
    wait_for(lambda: cron in kubectl("-n", name, "get", "cronjobs"), "the cluster has the schedule", 60)
    told.portal.stop()

    with Ledger(Writer(database)).running() as ledger:
        # With its volume, it might be back before its lock ends, and stay the primary.
        core_api.delete_namespaced_persistent_volume_claim(f"data-{former}", name)
        database.delete_pod(int(former[-1]), grace=0)
    wait_for_copies(database, 2)
    successor = primary(database)
    assert successor not in ("", former)
    assert ledger.report("postgresql, three servers: the primary killed, no portal", numbers(database)).lost == 0
    renewed_from = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    renew_certificates(database, authority)
    succeeded = ("-n", name, "get", "cronjobs", "-o", "jsonpath={.items[*].status.lastSuccessfulTime}")
    wait_for(lambda: kubectl(*succeeded), "the scheduled backup has succeeded", 300)

    def messages():
        return [one["title"] for request in told.hook.requests for one in json.loads(request.body)["data"]["alerts"]]

    def scheduled():
        listed = aw.json("backups", "list", name)["results"]
        return [one for one in listed if datetime.fromisoformat(one["taken_at"]) >= due]

    told.portal.start()
    wait_for(lambda: aw.health(name)["verdict"] == "healthy", "it is seen healthy", 60)
    aw.run("backups", "schedule", name, "--cron", "30 2 * * *")  # or the portal looks within ten minutes
    assert len(wait_for(scheduled, "the scheduled backup is listed", 60)) == 1
    counted = done(aw, "backups", "drill", name)["counted"]["Archive"]
    assert counted.replace(" ", "") == f"{len(numbers(database))}rows"
    failover, seconds = f"{successor} took over from {former}", START.total_seconds() + 60
    wait_for(lambda: failover in messages(), lambda: f"the failover: {messages()}", seconds)
    signed = aw.run("logs", name, "--since", renewed_from, "--grep", "Signed a certificate")
    assert [pod.metadata.name in signed for pod in database.pods()] == [True] * 3, signed
