"""Usage, its CSV and prices, by the REST API."""

import csv
import io
from datetime import timedelta

import pytest
from django.utils import timezone

from catalog.errors import priced_by_administrators
from services.metering.models import UsageSpan
from tests.support import factories

pytestmark = pytest.mark.django_db
GIB = 2**30
MONTH = "2026-11"


@pytest.fixture
def publisher():
    return factories.user("publisher@example.com")


@pytest.fixture
def web(publisher):
    team = factories.provider(factories.organization("team", owner=publisher), "team")
    package = factories.package("web", team)
    package.latest.plans = [{"name": "small", "title": "Small"}]
    package.latest.save()
    return package


@pytest.fixture
def customer(web):
    person = factories.user("customer@example.com")
    organization = factories.organization("beta", owner=person)
    service = factories.service(organization, "=shop", package=web, plan="small")
    start = timezone.datetime(2026, 11, 10, tzinfo=timezone.get_default_timezone())
    facts = {"organization": organization, "package": web, "plan": "small", "is_installed": True}
    UsageSpan.objects.create(
        service=service, cpu=2, memory=GIB, storage=0, start=start, end=start + timedelta(hours=10), **facts
    )
    return person


@pytest.fixture
def price(web):
    return web.prices.create(
        plan="small", currency="EUR", per_hour="0.10", per_cpu_hour="0.05", per_memory_hour=0, per_storage_month=0,
        since=timezone.datetime(2026, 1, 1, tzinfo=timezone.get_default_timezone()),
    )  # fmt: skip


def rows(answer):
    return list(csv.DictReader(io.StringIO(answer.content.decode())))


def test_an_organization_sees_its_usage_by_service(customer, price):
    found = factories.client(customer).get(f"/api/v1/organizations/beta/usage/?month={MONTH}").json()
    (line,) = found["lines"]
    assert (line["name"], line["package"], line["hours"], line["cpu_hours"]) == ("=shop", "team/web", 10, 20)
    assert line["costs"] == found["total"]["costs"] == [{"currency": "EUR", "amount": "2.00"}]
    assert MONTH in found["months"]


def test_the_csv_export_escapes_formulas(customer, price):
    (row,) = rows(factories.client(customer).get(f"/api/v1/organizations/beta/usage/export/?month={MONTH}"))
    assert (row["name"], row["hours"], row["cost"], row["currency"]) == ("'=shop", "10.0", "2.00", "EUR")


def test_a_provider_sees_organizations_and_no_names(customer, price, publisher):
    client = factories.client(publisher)
    answer = client.get(f"/api/v1/providers/team/usage/?month={MONTH}")
    assert "shop" not in answer.content.decode()
    (line,) = answer.json()["lines"]
    assert (line["organization"], line["package"], line["plan"], line["hours"]) == ("beta", "web", "small", 10)
    (row,) = rows(client.get(f"/api/v1/providers/team/usage/export/?month={MONTH}"))
    assert (row["organization"], row["cost"]) == ("beta", "2.00")


def test_what_runs_on_a_practice_cluster_is_free(customer, price, publisher):
    UsageSpan.objects.get().service.cluster.__class__.objects.update(is_practice=True)
    found = factories.client(customer).get(f"/api/v1/organizations/beta/usage/?month={MONTH}").json()
    assert (found["lines"][0]["is_practice"], found["lines"][0]["costs"]) == (True, [])
    assert factories.client(publisher).get(f"/api/v1/providers/team/usage/?month={MONTH}").json()["lines"] == []


@pytest.mark.parametrize("month", ["2026-13", "november", "2026-1", "9999-12"])
def test_an_invalid_month_is_refused(customer, month):
    answer = factories.client(customer).get(f"/api/v1/organizations/beta/usage/?month={month}")
    assert (answer.status_code, list(answer.json()["fields"])) == (400, ["month"])


PRICES = "/api/v1/providers/team/packages/web/prices/"


def test_a_price_takes_effect_at_once_and_is_visible_to_customers(customer, publisher):
    owner, buyer = factories.client(publisher), factories.client(customer)
    answer = owner.post(PRICES, {"plan": "small", "currency": "eur", "per_hour": "0.25"}, format="json")
    assert answer.status_code == 201, answer.content
    assert buyer.get(PRICES).json()["results"][0]["per_hour"] == "0.250000"
    assert owner.delete(f"{PRICES}{answer.json()['id']}/").json()["code"] == "price.holds"
    assert buyer.post(PRICES, {"currency": "EUR"}, format="json").status_code in (403, 404)


def test_a_future_price_can_be_deleted(web, publisher):
    owner = factories.client(publisher)
    later = (timezone.now() + timedelta(days=30)).isoformat()
    made = owner.post(PRICES, {"currency": "EUR", "per_hour": 1, "since": later}, format="json").json()
    assert owner.delete(f"{PRICES}{made['id']}/").status_code == 204
    assert not web.prices.exists()


def test_a_second_price_from_the_same_moment_is_refused(web, publisher):
    owner = factories.client(publisher)
    body = {"currency": "EUR", "per_hour": 1, "since": "2099-01-01T00:00:00Z"}
    assert owner.post(PRICES, body, format="json").status_code == 201
    answer = owner.post(PRICES, body | {"per_hour": 2}, format="json")
    assert (answer.status_code, list(answer.json()["fields"])) == (400, ["since"])
    assert "2099-01-01 00:00 UTC" in answer.json()["detail"]
    assert web.prices.count() == 1


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"currency": "EUR", "plan": "huge"}, "plan"),
        ({"currency": "€"}, "currency"),
        ({"currency": "EUR", "per_hour": -1}, "per_hour"),
        ({"currency": "EUR", "since": "2026-01-01T00:00:00Z"}, "since"),
    ],
)
def test_an_invalid_price_is_refused_with_a_field_error(web, publisher, body, field):
    answer = factories.client(publisher).post(PRICES, body, format="json")
    assert (answer.status_code, list(answer.json()["fields"])) == (400, [field])


def test_prices_of_a_repository_for_everybody_are_set_by_administrators(publisher):
    repository = factories.repository(factories.organization("team", owner=publisher), "stable", is_public=True)
    package = factories.package("web", repository.provider)
    address, body = "/api/v1/providers/stable/packages/web/prices/", {"currency": "EUR", "per_hour": 1}
    owner, administrator = factories.client(publisher), factories.client(factories.user(is_staff=True))
    refused = owner.post(address, body, format="json")
    assert (refused.status_code, refused.json()["detail"]) == (403, priced_by_administrators("stable/web").detail)
    later = factories.price(package)
    assert owner.delete(f"{address}{later.pk}/").status_code == 403
    assert administrator.delete(f"{address}{later.pk}/").status_code == 204
    assert administrator.post(address, body, format="json").status_code == 201


def test_an_owner_sets_prices_of_the_own_repository_until_it_is_removed(publisher):
    repository = factories.repository(factories.organization("team", owner=publisher), "stable")
    factories.package("web", repository.provider, listing="organization")
    address, body = "/api/v1/providers/stable/packages/web/prices/", {"currency": "EUR", "per_hour": 1}
    owner, administrator = factories.client(publisher), factories.client(factories.user(is_staff=True))
    assert owner.post(address, body, format="json").status_code == 201
    assert administrator.post(address, body, format="json").status_code == 404
    repository.delete()
    assert owner.post(address, body, format="json").status_code == 403
