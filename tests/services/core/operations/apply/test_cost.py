"""The queries and the calls to the cluster of one install. They decide its speed, so each new one needs a reason."""

from __future__ import annotations

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from anywhere.operations.models import Operation
from tests.services.core.operations.conftest import World, work
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def statements(queries: CaptureQueriesContext) -> list[str]:
    return [query["sql"] for query in queries if query["sql"] not in ("BEGIN", "COMMIT")]


def test_an_install_takes_a_fixed_number_of_queries_and_calls(world: World) -> None:
    client, path = factories.client(world.owner), f"/api/v1/organizations/{world.organization.slug}/services/"
    body = {"package": "store", "cluster": str(world.cluster.pk), "namespace": "shop"}
    for name in ("first", "second"):  # the first also records the use of the token, and creates the namespace
        world.cell.calls.clear()
        with CaptureQueriesContext(connection) as queries:
            answer = client.post(path, {**body, "name": name}, format="json")
        of_request = statements(queries)
        operation = Operation.objects.get(pk=answer.json()["id"])
        with CaptureQueriesContext(connection) as queries:
            assert work(operation) == "succeeded"
    assert len(of_request) == 15, of_request
    assert len(statements(queries)) == 36, statements(queries)
    assert len(world.cell.calls) == 19, world.cell.calls
