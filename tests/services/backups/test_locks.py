"""A backup locks its service before its own operation, as a request does."""

import pytest

from services.core.models import Service
from tests.services.backups.jobs import cell, run, service
from tests.support.row_locks import request_at_each_fence

__all__ = ["cell", "service"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def test_a_backup_does_not_deadlock_with_a_request(world, service, monkeypatch):
    found = request_at_each_fence(monkeypatch, Service)
    assert (run(world, service).state, found) == ("succeeded", [("back_up", True)])
