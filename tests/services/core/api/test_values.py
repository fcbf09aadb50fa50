"""Values in requests: as an object, or as the text of a values file."""

from __future__ import annotations

import pytest

from services.core.models import Service
from tests.support import factories
from tests.support.helm_values import FILES, as_json

pytestmark = pytest.mark.django_db
SERVICES = "/api/v1/organizations/acme/services/"


@pytest.fixture
def client():
    alice = factories.user("alice@example.com")
    factories.cluster(factories.organization("acme", owner=alice), name="main")
    store = factories.package("store")
    store.latest.secret_paths = ["auth.password", "users.*.password"]
    store.latest.save()
    return factories.client(alice)


def install(client, values):
    """Return the answer to an install with these values."""
    body = {"package": "store", "name": "db", "cluster": "main", "values": values}
    return client.post(SERVICES, body, format="json")


@pytest.mark.parametrize("case", FILES)
def test_a_text_is_read_as_helm_reads_a_values_file(client, case):
    answer = install(client, case["text"])
    if "values" in case:
        assert answer.status_code == 202
        assert as_json(Service.objects.get().values) == as_json(case["values"])
        return
    assert answer.status_code == 400
    assert answer.json()["fields"]["values"][0].startswith(f"Line {case.get('line', '')}")


@pytest.mark.parametrize("values", ["auth:\n  password: 0123456701\n", {"auth": {"password": 21913025}}])
def test_a_secret_that_is_not_text_is_refused_by_its_name(client, values):
    answer = install(client, values)
    assert answer.json()["code"] == "service.bad_values"
    assert "quotes" in answer.json()["fields"]["auth.password"][0]
    assert not Service.objects.exists()


def test_a_secret_that_is_text_is_kept_as_it_was_written(client):
    given = "auth: {password: '0012345678'}\nusers: [{name: a, password: \U0001f600}]"
    assert install(client, given).status_code == 202
    assert Service.objects.get().secrets == {"auth.password": "0012345678", "users.0.password": "\U0001f600"}
