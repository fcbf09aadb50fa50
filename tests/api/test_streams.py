"""Event streams send events only to users who may see the objects concerned."""

from __future__ import annotations

import pytest

from tests.api.cases import build
from tests.support import factories


@pytest.mark.django_db(transaction=True)
def test_the_event_stream_of_an_operation_is_restricted_to_its_organization(settings, tmp_path):
    settings.CHART_CACHE = tmp_path
    world = build()
    path = f"/api/v1/operations/{world.names['operation']}/events/"
    live = {"Accept": "text/event-stream"}
    assert factories.client().get(path, headers=live).status_code == 401
    assert factories.client(world.people["stranger"]).get(path, headers=live).status_code == 404
    told = factories.client(world.people["viewer"]).get(path, headers=live)
    assert (told.status_code, told["Content-Type"]) == (200, "text/event-stream")
    told.close()
