"""A world with one service."""

import logging

import pytest

from services.core.models import Service
from tests.services.policies.world import World


@pytest.fixture
def world(db, caplog):
    yield World()
    stuck = [record for record in caplog.get_records("call") if record.levelno >= logging.ERROR]
    assert not stuck, "the sweep logs what a kind raises, and goes on"


@pytest.fixture
def shop(world) -> Service:
    return world.service("shop")
