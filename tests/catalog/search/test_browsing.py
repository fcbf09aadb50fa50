"""Tests of browsing the catalogue: one card per name, ordering, badges and facets."""

from __future__ import annotations

import pytest
from django.core.cache import cache

from catalog import access
from catalog.search import facets
from catalog.visibility import Visibility
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
PACKAGES = "/api/v1/catalog/packages/"


@pytest.fixture
def alice():
    return factories.user("alice@example.com")


@pytest.fixture
def client(alice):
    return factories.client(alice)


@pytest.fixture
def acme(alice):
    return factories.provider(factories.organization("acme", owner=alice), "acme")


def provider(slug, **fields):
    row = factories.provider(slug=slug)
    for name, value in fields.items():
        setattr(row, name, value)
    row.save()
    return row


@pytest.fixture
def many(acme):
    """Return the providers of a small catalogue: three publish postgresql, one of them deprecated it."""
    portal, first, second = provider("anywhere"), provider("first", verified=True), provider("second")
    factories.package("postgresql", portal, weight=1)
    factories.package("postgresql", first, signed=True)
    factories.package("postgresql", second, deprecated=True)
    factories.package("alpha", first)
    factories.package("beta", second, deprecated=True)
    factories.package("kafka", second, category="streaming")
    factories.package("zeta", acme, listing="organization")
    return {"portal": portal, "first": first, "second": second}


def rows(answer):
    assert answer.status_code == 200, answer.content
    return [(f"{row['provider']['slug']}/{row['name']}", row["publishers"]) for row in answer.json()["results"]]


def test_packages_of_one_name_are_one_card_and_deprecated_ones_come_last(client, many):
    found = rows(client.get(PACKAGES, {"grouped": "true"}))
    assert found == [("anywhere/postgresql", 3), ("acme/zeta", 1), ("first/alpha", 1), ("second/kafka", 1),
                     ("second/beta", 1)]  # fmt: skip


def test_after_ones_own_and_curated_packages_come_those_installed_most(client, many, acme):
    kafka = many["second"].packages.get(name="kafka")
    for _ in range(2):
        factories.service(factories.organization(), package=kafka)
    answer = client.get(PACKAGES, {"grouped": "true"})
    assert [name for name, _ in rows(answer)][:3] == ["anywhere/postgresql", "acme/zeta", "second/kafka"]
    assert [row["installs"] for row in answer.json()["results"]] == [0, 0, 2, 0, 0]
    popular = rows(client.get(PACKAGES, {"grouped": "true", "sort": "popular"}))
    assert popular[0] == ("second/kafka", 1)


def test_near_packages_come_in_the_order_of_their_rank_and_that_of_others_is_ignored(client, many):
    for name, owner, rank in (("web", "portal", 2), ("cache", "portal", 30), ("pushy", "first", 1)):
        version = (package := factories.package(name, many[owner])).latest
        version.definition = {"rank": rank, "binding": {"type": name}}
        version.save(update_fields=["definition"])
    factories.service(factories.organization(), package=package)
    cards = client.get(PACKAGES, {"grouped": "true"}).json()["results"]
    assert [card["name"] for card in cards][:5] == ["web", "cache", "postgresql", "zeta", "pushy"]
    assert [card["binding_type"] for card in cards][:3] == ["web", "cache", ""]


def test_cards_are_paginated_forward_and_back(client, many):
    whole = rows(client.get(PACKAGES, {"grouped": "true"}))
    page = client.get(PACKAGES, {"grouped": "true", "limit": 2})
    found, first = rows(page), rows(page)
    assert page.json()["previous"] is None
    while page.json()["next"]:
        page = client.get(page.json()["next"])
        found += rows(page)
    assert found == whole
    while page.json()["previous"]:
        page = client.get(page.json()["previous"])
    assert rows(page) == first
    assert client.get(PACKAGES, {"grouped": "true", "cursor": "nonsense"}).status_code == 400


@pytest.mark.parametrize(
    ("sort", "first"), [("name", "first/alpha"), ("newest", "acme/zeta"), ("relevance", "anywhere/postgresql")]
)
def test_cards_have_the_order_that_was_asked_for(client, many, sort, first):
    assert rows(client.get(PACKAGES, {"grouped": "true", "sort": sort}))[0][0] == first


def test_the_packages_of_a_name_are_listed_by_publisher(client, many):
    found = rows(client.get(PACKAGES, {"name": "postgresql"}))
    assert found == [("anywhere/postgresql", None), ("first/postgresql", None), ("second/postgresql", None)]
    assert rows(client.get(PACKAGES, {"name": "nothing"})) == []


def test_a_search_comes_by_relevance_and_groups_too(client, many):
    found = client.get(PACKAGES, {"grouped": "true", "q": "postgrseql"})
    assert (rows(found), found.json()["did_you_mean"]) == ([("anywhere/postgresql", 3)], "postgresql")
    factories.package("postgresql-exporter", many["first"])
    assert [name for name, _ in rows(client.get(PACKAGES, {"grouped": "true", "q": "postgresql"}))] == [
        "anywhere/postgresql", "first/postgresql-exporter",
    ]  # fmt: skip


def test_own_and_curated_packages_rank_above_exact_name_matches(client, many):
    factories.package("postgres", many["first"])
    found = client.get(PACKAGES, {"grouped": "true", "q": "postgres"})
    assert [name for name, _ in rows(found)] == ["anywhere/postgresql", "first/postgres"]
    factories.package("postgresql-pool", many["portal"], weight=1)
    found = client.get(PACKAGES, {"grouped": "true", "q": "postgresql"})
    assert [name for name, _ in rows(found)] == ["anywhere/postgresql", "anywhere/postgresql-pool"]


@pytest.mark.parametrize(
    "query", ["shpo windw", "hsop window", "shop widnow", "shpo wndow", "shopp window", "shopp windw"]
)
def test_every_mistyped_word_is_corrected(client, many, query):
    for name in ("shop-window", "shopping-cart", "windows-exporter", "shepherd", "ship"):
        factories.package(name, many["first"])
    found = client.get(PACKAGES, {"grouped": "true", "q": query})
    assert (rows(found)[0][0], found.json()["did_you_mean"]) == ("first/shop-window", "shop window")


def test_badges_are_counted_and_narrow_the_rows(client, many):
    answer = client.get(PACKAGES, {"grouped": "true"}).json()
    assert answer["results"][0]["badges"] == ["curated"]
    assert answer["facets"]["badges"] == [
        {"name": "curated", "title": "Curated", "count": 1},
        {"name": "verified", "title": "Verified provider", "count": 2},
        {"name": "signed", "title": "Signed", "count": 1},
        {"name": "deprecated", "title": "Deprecated", "count": 2},
    ]
    assert [name for name, _ in rows(client.get(PACKAGES, {"badge": "verified"}))] == [
        "first/alpha",
        "first/postgresql",
    ]
    both = client.get(PACKAGES, {"badge": ["verified", "signed"], "grouped": "true"})
    assert rows(both) == [("first/postgresql", 1)]
    assert both.json()["facets"]["categories"] == [{"name": "databases", "title": "Databases", "count": 1}]
    assert client.get(PACKAGES, {"badge": "best"}).status_code == 400


def test_a_deprecated_package_names_its_successor(client, many):
    old = many["second"].packages.get(name="beta")
    old.latest.successor = "first/alpha"
    old.latest.save()
    answer = client.get(PACKAGES, {"badge": "deprecated", "name": "beta"}).json()["results"][0]
    assert (answer["badges"], answer["successor"]) == (["deprecated"], "first/alpha")


def test_list_queries_and_single_package_access_agree_on_visibility(alice, acme, many):
    hidden = provider("hidden")
    given, installed = (factories.package(name, hidden, listing="organization") for name in ("given", "installed"))
    factories.package("secret", hidden, listing="organization")
    given.shares.create(organization=acme.organization, state="accepted")
    factories.service(acme.organization, package=installed)
    withdrawn = factories.package("withdrawn", hidden, is_offered=False)
    withdrawn.shares.create(organization=acme.organization, state="accepted")
    for person in (alice, factories.user()):
        reach = Visibility.of(person)
        found = set(reach.packages())
        assert found == set(access.visible_packages(person))
        assert sum(cell.number for cell in facets.of_catalogue(reach)) == len(found)
    assert {given, installed} <= set(Visibility.of(alice).packages())


def test_the_counts_of_a_large_catalogue_are_kept_for_a_while(client, many, monkeypatch, request):
    monkeypatch.setattr(facets, "LARGE", 3)
    request.addfinalizer(lambda: cache.delete("catalog.facets"))
    before = client.get(PACKAGES).json()["facets"]
    factories.package("omega", many["first"])
    answer = client.get(PACKAGES).json()
    assert (answer["facets"], len(answer["results"])) == (before, 8)
    cache.delete("catalog.facets")
    assert client.get(PACKAGES).json()["facets"] != before


def test_an_administrator_says_that_a_provider_is_verified(client, many):
    address = "/api/v1/providers/second/verification/"
    assert client.post(address, {"verified": True}).status_code == 403
    administrator = factories.client(factories.user(is_staff=True))
    assert administrator.post(address, {"verified": True}).json()["verified"] is True
    assert "verified" in client.get(PACKAGES, {"name": "kafka"}).json()["results"][0]["badges"]
    listed = administrator.get("/api/v1/catalog/publishers/", {"q": "SECO"}).json()["results"]
    assert [(one["slug"], one["verified"]) for one in listed] == [("second", True)]
    assert administrator.post(address, {"verified": False}).json()["verified"] is False
    assert administrator.post("/api/v1/providers/nobody/verification/", {"verified": True}).status_code == 404
