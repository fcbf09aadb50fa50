"""The test data shared by the API endpoint tests."""

from __future__ import annotations

import copy

import pytest
from django.db import transaction
from django.test import override_settings

from tests.api.cases import build


@pytest.fixture(scope="module")
def _built(django_db_setup, django_db_blocker, tmp_path_factory):
    """Build the test data once per module; each test rolls back only its own changes."""
    folder = tmp_path_factory.mktemp("charts")
    made = override_settings(CONNECTOR="tests.support.fakes.connect", CHART_CACHE=folder)
    with django_db_blocker.unblock(), made, transaction.atomic():
        yield build()
        transaction.set_rollback(True)


@pytest.fixture
def world(_built, db):
    """Return a deep copy of the test data, so that in-memory changes to its users do not affect other tests."""
    return copy.deepcopy(_built)
