"""The name check reports kept data that an install under that name would reuse."""

from __future__ import annotations

import pytest
from rest_framework.test import APIClient

from services.core.models import Service, Stack
from tests.support import factories

pytestmark = pytest.mark.django_db


@pytest.fixture
def alice():
    return factories.user("alice@example.com")


@pytest.fixture
def acme(alice):
    return factories.organization("acme", owner=alice)


@pytest.fixture
def ask(alice):
    client = APIClient()
    client.force_authenticate(alice)
    return lambda **body: client.post("/api/v1/organizations/acme/services/names/", body, format="json").json()


@pytest.fixture
def store():
    return factories.package("store")


def keep(owner, package, cluster, namespace="shop"):
    gone = {"package": package, "cluster": cluster, "namespace": namespace, "state": "uninstalled", "plan": "large"}
    factories.volume(owner, service=factories.service(owner, "orders", **gone))
    return {"cluster": str(cluster.pk), "namespace": namespace, "plan": "large"}


def test_cluster_and_namespace_of_kept_data_are_suggested(ask, acme, store):
    factories.cluster(acme, "first", server="https://192.0.2.1")
    factories.package("cache")
    place = keep(acme, store, factories.cluster(acme, "second"))
    found = ask(package="store", name="orders")
    assert (found["namespace"]["suggested"], found["kept"]) == ("shop", place)
    elsewhere = ask(package="store", name="orders", cluster="first")
    assert (elsewhere["namespace"]["suggested"], elsewhere["kept"]) == ("orders", place)
    for other in ({"name": "bills"}, {"package": "cache"}, {"namespace": "other"}):
        assert ask(**{"package": "store", "name": "orders", **other})["kept"] is None


def test_of_several_places_the_chosen_cluster_comes_first_and_then_the_newest(ask, acme, store):
    older = keep(acme, store, factories.cluster(acme, "first", server="https://192.0.2.1"))
    newer = keep(acme, store, factories.cluster(acme, "second"), "bills")
    assert ask(package="store", name="orders")["kept"] == newer
    assert ask(package="store", name="orders", cluster="first")["kept"] == older


def test_data_is_found_on_a_cluster_that_was_removed_and_connected_again(ask, acme, store):
    keep(acme, store, factories.cluster(acme, "before", state="removed"))
    assert ask(package="store", name="orders")["kept"] is None
    factories.cluster(acme, "restricted", access_mode="namespace", namespace="other")
    again = factories.cluster(acme, "again")
    kept = ask(package="store", name="orders")["kept"]
    assert kept == {"cluster": str(again.pk), "namespace": "shop", "plan": "large"}


def test_data_of_another_organization_and_of_a_name_in_use_is_not_named(ask, acme, store):
    cluster = factories.cluster(acme)
    others = factories.organization("others")
    keep(others, store, factories.cluster(others), "theirs")
    keep(acme, store, cluster)
    factories.service(acme, "orders", package=store, cluster=cluster, namespace="shop")
    assert ask(package="store", name="orders")["kept"] is None


def test_the_data_of_a_stack_is_that_of_its_members(ask, acme):
    stack = factories.stack(acme, "data", package=factories.stack_package("pair"))
    Stack.objects.update(state="uninstalled", plan="trial")
    Service.objects.update(state="uninstalled")
    factories.volume(acme, service=stack.services.first())
    kept = ask(package="pair", name="data")["kept"]
    assert kept == {"cluster": str(stack.cluster_id), "namespace": "data", "plan": "trial"}
