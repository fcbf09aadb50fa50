"""A whole portal with a practice cluster, and the command line signed in to it."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.command_line import CommandLine
from tests.support.portal import Portal, running_portal


@pytest.fixture(scope="session")
def portal() -> Iterator[Portal]:
    """Return a running portal, shared by all CLI test modules."""
    with running_portal() as started:
        yield started


@pytest.fixture(scope="module")
def aw(portal: Portal, request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> CommandLine:
    """Return the command line in the module's own organization, with a practice cluster called `try`."""
    command = CommandLine(portal, tmp_path_factory.mktemp("cli"))
    made = command.json("organizations", "create", request.module.__name__.rpartition("test_")[2])
    config = Path(command.env["ANYWHERE_CONFIG"])
    config.write_text(json.dumps({**json.loads(config.read_text()), "organization": made["slug"]}))
    command.json("clusters", "add", "try", "--practice")
    return command
