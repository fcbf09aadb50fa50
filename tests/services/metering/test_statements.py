"""Monthly statements and a provider's list of customers."""

import csv
import io
from datetime import UTC, datetime, timedelta

import pytest
from django.utils import timezone

from services.core.models import Service
from services.core.operations.retention import delete_old_history
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
MINUTE, DAY = timedelta(minutes=1), timedelta(days=1)
OWN, CUSTOMERS = "/api/v1/organizations/beta/statements/team/", "/api/v1/providers/team/customers/"
MONTH = "?month=2025-11"


def at(day):
    return datetime(2025, 11, day, tzinfo=UTC)


@pytest.fixture
def web():
    package = factories.package("web", factories.provider(factories.organization(owner=factories.user()), "team"))
    factories.price(package, since=at(1))
    return package


@pytest.fixture
def beta():
    return factories.organization("beta", owner=factories.user())


def client_of(organization):
    return factories.client(organization.memberships.get().user)


def running(organization, package, name, **fields):
    """Return a service that has been healthy since long before the month."""
    since = at(1) - 200 * DAY
    facts = {"plan": "small", "verdict": "healthy", "observed_at": timezone.now(), "created_at": since}
    service = factories.service(organization, name, package=package, **facts, **fields)
    service.sightings.create(kind="health", reason="healthy", at=since)
    usage = {"cpu": 0, "memory": 0, "storage": 0, "is_installed": True, "plan": "small", "start": since}
    service.usage_spans.create(organization=organization, package=package, **usage)
    return service


def outage(service, start, minutes):
    service.sightings.create(kind="health", reason="failed", at=start)
    service.sightings.create(kind="health", reason="healthy", at=start + minutes * MINUTE)


@pytest.fixture
def shop(beta, web):
    """Return a service that was managed for ten days, with two outages in them and two outside."""
    service = running(beta, web, "=shop")
    factories.grant(service, created_at=at(11), ended_at=at(21), availability_targets={"small": 99.9, "*": 90})
    for day, minutes in ((5, 500), (12, 32), (15, 40), (25, 500)):
        outage(service, at(day), minutes)
    return service


def test_both_sides_get_the_same_and_only_the_time_of_the_grant(beta, web, shop):
    running(beta, web, "hidden-unmanaged")
    simulated = running(beta, web, "hidden-simulated", cluster=factories.cluster(beta, is_practice=True))
    factories.grant(simulated, created_at=at(1))
    customer, provider = client_of(beta), client_of(web.provider.organization)
    for suffix in (MONTH, f"export/{MONTH}"):
        content = provider.get(f"{CUSTOMERS}beta/statement/{suffix}").content
        assert content == customer.get(OWN + suffix).content and b"hidden" not in content
    cost, level = csv.DictReader(io.StringIO(content.decode()))
    assert (cost["hours"], cost["cost"], cost["currency"]) == ("1440.0", "1440.00", "EUR")
    expected = {"service": "'=shop", "availability_percent": "99.5", "target_percent": "99.9", "is_target_met": "false"}
    expected |= {"down_seconds": str(72 * 60), "outages": "2", "seconds_to_recover": str(36 * 60)}
    assert {name: level[name] for name in expected} == expected
    assert b"shop" not in provider.get(f"{CUSTOMERS}beta/statement/?month=2025-12").content


def test_a_past_month_outlives_its_sightings(beta, shop, settings):
    before = client_of(beta).get(OWN + MONTH).json()
    Service.objects.update(plan="large", state="uninstalled")
    settings.KEEP_EVENTS_DAYS = 2
    for now in (at(29), timezone.now(), timezone.now()):
        delete_old_history(now)
    assert shop.sightings.count() == 1
    assert not before["is_final"]
    assert client_of(beta).get(OWN + MONTH).json() == before | {"is_final": True}


def test_an_organization_with_only_simulated_or_scratch_services_is_no_customer(beta, web):
    running(beta, web, "simulated", cluster=factories.cluster(beta, is_practice=True))
    running(beta, web, "scratch", is_trial=True)
    provider = client_of(web.provider.organization)
    assert provider.get(CUSTOMERS).json()["results"] == []
    assert provider.get(f"{CUSTOMERS}beta/statement/").status_code == client_of(beta).get(OWN).status_code == 404


def test_a_customer_with_an_incident_comes_first_with_the_downtime_of_the_services_page(beta, web):
    running(factories.organization("alpha"), web, "quiet")
    running(beta, web, "unmanaged")
    service, now = running(beta, web, "db"), timezone.now()
    grant = factories.grant(service, created_at=at(1), availability_targets={"*": 99.95})
    outage(service, now - DAY, 32)
    factories.incident(web).alerts.create(grant=grant, alert=service.pk, severity="critical", started_at=now)
    provider = client_of(web.provider.organization)
    first, second = provider.get(CUSTOMERS).json()["results"]
    counts = ("organization", "installs", "managed_services", "open_incidents")
    assert [[row[name] for name in counts] for row in (first, second)] == [["beta", 2, 1, 1], ["alpha", 1, 0, 0]]
    level, page = first["availability"], client_of(beta).get(f"/api/v1/services/{service.pk}/").json()["availability"]
    assert (level["percent"], level["down_seconds"]) == (page["percent"], page["down_seconds"]) == (99.92, 32 * 60)
    assert (level["below_target"], level["seconds_to_recover"], second["availability"]["percent"]) == (1, 32 * 60, None)
    assert provider.get(f"{CUSTOMERS}?q=ALP").json()["results"] == [second]


def test_a_service_is_managed_only_until_its_uninstall(beta, web):
    grant = factories.grant(running(beta, web, "db"), created_at=at(1))
    grant.service.sightings.create(kind="uptime", reason="uninstalled", at=at(11))
    deletion_of_data = factories.operation(beta, "uninstall", state="succeeded", finished_at=at(25))
    Service.objects.update(state="uninstalled", operation=deletion_of_data)
    delete_old_history(timezone.now())
    final = client_of(beta).get(OWN + MONTH).json()
    [line] = final["services"]
    assert datetime.fromisoformat(line["managed_until"]) == at(11)
    Service.objects.update(state="present")
    assert client_of(beta).get(OWN + MONTH).json() == final
    assert list(grant.months.values_list("start", "observed_seconds")) == [(at(1), 10 * 86400)]


def test_the_time_between_an_uninstall_and_its_undo_is_no_downtime(beta, web):
    service = running(beta, web, "db")
    factories.grant(service, created_at=at(1))
    history = {10: ("health", "failed"), 11: ("uptime", "uninstalled"), 20: ("uptime", "not_serving")}
    for day, (kind, state) in (history | {21: ("health", "healthy")}).items():
        service.sightings.create(kind=kind, reason=state, at=at(day))
    measured = client_of(beta).get(OWN + MONTH).json()["availability"]
    assert (measured["observed_seconds"], measured["down_seconds"]) == (20 * 86400, 86400)
