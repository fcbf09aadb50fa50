"""Repositories on the loopback address, and rows that point to them."""

from __future__ import annotations

import pytest

from catalog.models import Repository
from tests.support import factories
from tests.support.chart_repository import HttpRepository, OciRegistry, served


@pytest.fixture(autouse=True)
def _loopback(settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = True


@pytest.fixture
def charts():
    with served(HttpRepository()) as server:
        yield server


@pytest.fixture
def registry():
    with served(OciRegistry()) as server:
        yield server


@pytest.fixture
def repository(db):
    """Return a function that creates a Repository row."""

    def make(url: str, name: str = "charts", **fields: object) -> Repository:
        kind = "oci" if url.startswith("oci://") else "http"
        row = factories.repository(factories.organization(), name, kind=kind, url=url)
        for key, value in fields.items():
            setattr(row, key, value)
        row.save()
        return row

    return make
