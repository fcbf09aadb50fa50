"""The notice of a price rise, and what is quoted before an install or a change."""

from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.lib.inheritance import Occasion
from services.core.actions.succession import inherit
from services.metering import estimates, selectors
from services.metering.actions.recording import record
from services.metering.alert_source import price_rises
from services.metering.models import UsageSpan
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
DAY, GIB = timedelta(days=1), 2**30
ONLY_HOURS = {"per_cpu_hour": 0, "per_memory_hour": 0, "per_storage_month": 0}


@pytest.fixture
def owner():
    return factories.user()


@pytest.fixture
def db(owner):
    """Return a service that has cost 1 EUR an hour since long ago."""
    package = factories.package("store", factories.provider(factories.organization(owner=owner), "team"))
    long_ago = timezone.now() - 1000 * DAY
    factories.price(package, since=long_ago, **ONLY_HOURS)
    return factories.service(factories.organization("beta", owner=owner), "db", package=package, created_at=long_ago)


def set_price(owner, per_hour):
    body = {"currency": "EUR", "per_hour": per_hour}
    answer = factories.client(owner).post("/api/v1/providers/team/packages/store/prices/", body, format="json")
    assert answer.status_code == 201


def monthly(owner, service):
    price = factories.client(owner).get(f"/api/v1/services/{service.pk}/estimate/").json()["price"]
    return [cost["amount"] for cost in price["monthly"]]


def test_existing_customers_are_told_once_and_pay_a_rise_after_30_days(owner, db):
    factories.service(db.organization, package=db.package)
    learner = factories.organization(owner=owner)
    simulated = factories.service(learner, package=db.package, cluster=factories.cluster(learner, is_practice=True))
    set_price(owner, 1000)
    later = factories.service(factories.organization(owner=owner), package=db.package)
    record(now := timezone.now())
    assert [monthly(owner, service) for service in (db, later, simulated)] == [["730.00"], ["730000.00"], []]
    (alert,) = price_rises([], now)
    assert (alert.organization, alert.code) == (db.organization_id, "price.rising")
    assert "1 EUR" in alert.detail and "1,000 EUR" in alert.detail
    known = [(alert.organization, alert.key)]
    assert [state.is_failing for days in (29.9, 30) for state in price_rises(known, now + days * DAY)] == [True, False]


def test_a_cut_applies_at_once_without_an_alert(owner, db):
    set_price(owner, "0.5")
    record(timezone.now())
    assert (monthly(owner, db), list(price_rises([], timezone.now()))) == (["365.00"], [])


@pytest.mark.parametrize(("occasion", "hourly"), [(Occasion.MOVE_INSTALL, 1), (Occasion.RESTORE, 9)])
def test_moves_keep_the_notice_and_copies_do_not(owner, db, occasion, hourly):
    start = (timezone.now() - 40 * DAY).replace(day=10)
    factories.price(db.package, since=start - DAY, notice_until=timezone.now() + DAY, per_hour=9, **ONLY_HOURS)
    first, second = (factories.service(db.organization, package=db.package, created_at=start) for _ in range(2))
    inherit(db, first, occasion)
    inherit(first, second, occasion)
    record(start)
    UsageSpan.objects.update(end=start + DAY)
    lines = selectors.of_organization(db.organization, f"{start:%Y-%m}")["lines"]
    assert [line["costs"][0]["amount"] for line in lines if line["name"] == second.name] == [24 * hourly]
    assert monthly(owner, second) == [f"{730 * hourly}.00"]


def test_a_stack_costs_what_its_members_do(owner, db):
    db.package.versions.update(plans=[{"name": "small", "requests": {"cpu": 2, "memory": GIB, "storage": 5 * GIB}}])
    factories.price(db.package, plan="small", since=timezone.now())  # 730 * (1 + 2 + 1) + 5 a month
    package = factories.stack_package("shop", db.package.provider)
    client, address = factories.client(owner), "/api/v1/providers/team/packages/shop/estimate/"
    assert client.get(address).json()["plans"][0]["monthly"][0]["amount"] == "5850.00"
    assert client.get(f"{address}?without=second").json()["plans"][0]["monthly"][0]["amount"] == "2925.00"
    member = factories.stack(db.organization, package=package).services.first()
    changed = estimates.of_change([(member, "small", {"cpu": 1})], is_stack=True)
    assert changed["summary"] == "About 2,190.00 EUR a month, instead of 1,460.00 EUR."


def test_a_rise_gets_a_whole_notice_once_its_replacement_is_removed(owner, db):
    now = timezone.now()
    factories.price(db.package, since=now - 28 * DAY, notice_until=now + 2 * DAY, per_hour=1000, **ONLY_HOURS)
    replacement = factories.price(db.package, since=now + DAY, notice_until=now + 2 * DAY, **ONLY_HOURS)
    record(now)
    assert list(price_rises([], now)) == []
    address = f"/api/v1/providers/team/packages/store/prices/{replacement.pk}/"
    assert factories.client(owner).delete(address).status_code == 204
    *_, (start, tariff) = selectors.price_list([db.package_id]).schedule(db.package_id, db.plan, db.created_at)
    assert (tariff.per_hour, (start - now).days) == (1000, 30)
    assert [alert.code for alert in price_rises([], timezone.now())] == ["price.rising"]
