"""Lists of services: sorted and filtered by the server, page by page, in small rows."""

from __future__ import annotations

import gzip
import time
from urllib.parse import urlsplit

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from anywhere.lib.api.views import ApiView
from services.core.models import Service
from services.core.selectors import service_lists
from tests.api.routes import routes
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
ADDRESS = "/api/v1/organizations/acme/services/"
SHORT = f"{ADDRESS}summaries/"


@pytest.fixture
def alice():
    return factories.user("alice@example.com")


@pytest.fixture
def client(alice):
    return factories.client(alice)


@pytest.fixture
def acme(alice):
    row = factories.organization("acme", owner=alice)
    east, west = factories.cluster(row, "east"), factories.cluster(row, "west")
    kafka = factories.package("kafka", title="Apache Kafka", category="streaming")
    postgresql = factories.package("postgresql")
    verdicts = ("healthy", "healthy", "progressing", "failed", "unknown", "healthy", "degraded", "suspended", "healthy")
    for number, verdict in enumerate(verdicts):
        where = {"cluster": (east, west)[number % 2], "package": (kafka, postgresql)[number % 3 == 0]}
        factories.service(row, f"s{9 - number}", verdict=verdict, namespace=f"team-{number % 2}", **where)
    return row


def names(answer):
    assert answer.status_code == 200, answer.content
    return [row["name"] for row in answer.json()["results"]]


def test_services_are_filtered_by_what_they_can_have(client, acme):
    version = Service.objects.get(name="s9").version
    type(version).objects.filter(pk=version.pk).update(definition={"standby": {"enabled": "standby.enabled"}})
    Service.objects.filter(name="s8").update(objects_seen={"claims": [{"name": "data"}]})
    assert names(client.get(f"{SHORT}?offers=standby&sort=name")) == ["s3", "s6", "s9"]
    assert names(client.get(f"{SHORT}?offers=backups&offers=users")) == ["s8"]
    assert client.get(f"{SHORT}?offers=wings").status_code == 400


def walk(client, address, query, link):
    """Return the names on every page, following the links."""
    found, answer = [], client.get(address, query)
    found.append(names(answer))
    while address := answer.json()[link]:
        answer = client.get(f"{urlsplit(address).path}?{urlsplit(address).query}")
        found.append(names(answer))
    return found


WORST = ["s6", "s3", "s5", "s7", "s2", "s1", "s4", "s8", "s9"]


def test_the_worst_come_first_over_all_pages_not_on_each(client, acme):
    assert sum(walk(client, SHORT, {"limit": 2}, "next"), []) == WORST
    assert sum(walk(client, ADDRESS, {"limit": 4, "sort": "severity"}, "next"), []) == WORST


@pytest.mark.parametrize("sort", [sign + name for name in service_lists.SORTS for sign in ("", "-")])
def test_pagination_works_forward_and_back_in_every_sort_order(client, acme, sort):
    whole = names(client.get(SHORT, {"sort": sort}))
    assert sorted(whole) == sorted(WORST)
    pages = walk(client, SHORT, {"sort": sort, "limit": 4}, "next")
    assert (sum(pages, []), len(pages)) == (whole, 3)
    last = client.get(SHORT, {"sort": sort, "limit": 4}).json()["next"]
    last = client.get(last).json()["next"]
    back = walk(client, last, {}, "previous")
    assert back == pages[::-1]


def test_behind_an_https_proxy_the_next_page_is_at_an_https_address(client, acme):
    direct = client.get(SHORT, {"limit": 3}).json()
    proxied = client.get(SHORT, {"limit": 3}, headers={"X-Forwarded-Proto": "https"}).json()
    assert (urlsplit(direct["next"]).scheme, urlsplit(proxied["next"]).scheme) == ("http", "https")


def test_the_next_page_is_stable_when_the_last_row_changes(client, acme):
    first = client.get(SHORT, {"limit": 3}).json()
    Service.objects.filter(name="s5").update(verdict="healthy")
    assert names(client.get(first["next"])) == ["s7", "s2", "s1"]


def test_without_an_order_the_list_is_newest_first_as_it_always_was(client, acme):
    newest = list(Service.objects.order_by("-created_at", "-id").values_list("name", flat=True))
    assert names(client.get(ADDRESS)) == newest


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("verdict=failed&verdict=degraded", ["s6", "s3"]),
        ("package=postgresql&cluster=east", ["s3", "s9"]),
        ("cluster=east&cluster=west&verdict=suspended", ["s2"]),
        ("namespace=team-1&verdict=healthy", ["s4", "s8"]),
        ("category=databases&category=web&cluster=east", ["s3", "s9"]),
        ("q=kafka+WEST", ["s2", "s4", "s8"]),
        ("q=apache+team-0+s5", ["s5"]),
        ("q=east+west", []),
        ("state=uninstalled", []),
        ("verdict=", WORST),
    ],
)
def test_filters_take_several_values_and_words(client, acme, query, expected):
    assert names(client.get(f"{SHORT}?{query}")) == expected


def test_an_invalid_choice_is_refused_with_the_valid_ones(client, acme):
    answer = client.get(ADDRESS, {"verdict": "broken", "sort": "colour"})
    assert (answer.status_code, answer.json()["code"]) == (400, "request.invalid")
    assert "degraded" in answer.json()["fields"]["verdict"][0] and "severity" in answer.json()["fields"]["sort"][0]


def part_of(small, large):
    if isinstance(small, dict):
        return all(part_of(value, large[key]) for key, value in small.items())
    return small == large


def test_a_short_row_is_a_part_of_the_document(client, acme):
    package = factories.package("sized", version="1.2.0")
    package.latest.definition = {"scaling": [{"component": "node", "path": "replicas"}]}
    package.latest.values, package.latest.app_version = {"replicas": 2}, "9.1"
    package.latest.plans = [{"name": "big", "values": {"replicas": 5}}]
    package.latest.save()
    stack = factories.stack(acme)
    more = {"stack": stack, "operation": factories.operation(acme, summary="Install"), "health_since": stack.created_at}
    factories.service(acme, "big", package=package, plan="big", **more)
    factories.service(acme, "own", package=package, plan="big", values={"replicas": 7})
    rows = {row["name"]: row for row in client.get(SHORT).json()["results"]}
    for row in client.get(ADDRESS).json()["results"]:
        assert part_of(rows[row["name"]], row), row["name"]
    assert rows["big"]["desired"] == {"generation": 1, "replicas": {"node": 5}}
    assert rows["big"]["server_version"] == "9.1"
    assert rows["own"]["desired"] == {"generation": 1, "replicas": {"node": 7}}


def test_a_page_takes_as_many_queries_for_many_rows_as_for_one(client, acme):
    def queries(limit):
        with CaptureQueriesContext(connection) as captured:
            client.get(SHORT, {"limit": limit})
        return len(captured)

    client.get(SHORT)
    assert queries(1) == queries(9) <= 4


def test_pages_are_compressed_and_answers_with_secrets_never(client, acme):
    packed = {"Accept-Encoding": "gzip"}
    plain, short = client.get(SHORT), client.get(SHORT, headers=packed)
    assert short["Content-Encoding"] == "gzip" and "Accept-Encoding" in short["Vary"]
    assert gzip.decompress(short.content) == plain.content and len(short.content) < len(plain.content) / 3
    again = client.get(SHORT, headers=packed | {"If-None-Match": short["ETag"]})
    assert (again.status_code, again.content) == (304, b"")
    service = Service.objects.first()
    for address in ("/api/v1/auth/session/", f"/api/v1/services/{service.pk}/values/", "/api/v1/account/"):
        assert "Content-Encoding" not in client.get(address, headers=packed)


def test_a_list_of_several_pages_that_has_not_changed_is_not_sent_again(client, acme, monkeypatch):
    now = time.time
    for address in (ADDRESS, SHORT, "/api/v1/organizations/acme/clusters/"):
        first = client.get(address, {"limit": 1})
        assert first.json()["next"], address
        monkeypatch.setattr(time, "time", lambda: now() + 5)
        assert client.get(address, {"limit": 1}, headers={"If-None-Match": first["ETag"]}).status_code == 304
        assert client.get(first.json()["next"]).json()["results"] != first.json()["results"]
        monkeypatch.undo()


def test_only_get_answers_of_views_that_say_so_are_compressed():
    views = {view.cls for _, view in routes() if issubclass(getattr(view, "cls", object), ApiView)}
    packed = {view.__name__ for view in views if view.is_compressed}
    assert packed == {
        "AttentionList", "ChartIndex", "Corrections", "EnvironmentDetail", "Form", "MonthlyUsage", "OnePackage",
        "Overview", "ProviderUsage", "ReleaseNotes", "ServiceEvents", "ServiceMetrics", "ServiceObjects",
        "ServiceTimeline", "CustomerStatement", "OwnStatement",
    }, "An answer with a secret must not be compressed: look at the view, then add it here."  # fmt: skip


def test_long_values_are_not_kept_in_memory(client, acme):
    Service.objects.update(values={"text": "x" * 100_000})
    names(client.get(SHORT))
    assert max(len(str(key)) for key in service_lists._cache) < 1000
