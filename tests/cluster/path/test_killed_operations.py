"""30 kills during backups, restores, moves and the other operations that keep a service running, with real data."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest

from tests.cluster.path.backup_storage import backup_store
from tests.cluster.path.chaos import Api
from tests.cluster.path.second_cluster import Kubectl
from tests.faults.kills import portal_with_kills, survive
from tests.faults.scenarios import SCENARIOS, Ledger, Site, publish_ledger
from tests.support.command_line import CommandLine

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("recovery"),
    pytest.mark.alone,
    pytest.mark.usefixtures("shared_store"),
]


@pytest.fixture(scope="module")
def aw(kubeconfig: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[CommandLine]:
    """Return the command line of a portal that kills each operation once."""
    with portal_with_kills(1) as portal:
        command = CommandLine(portal, tmp_path_factory.mktemp("cli"))
        command.run("clusters", "add", "real", "--kubeconfig", kubeconfig)
        yield command


@pytest.fixture(scope="module")
def shared_store(aw: CommandLine, kubectl: Kubectl) -> Iterator[str]:
    """Return the backup storage of this module's portal."""
    with backup_store(aw, kubectl, is_exposed=True) as name:
        yield name


def test_thirty_kills_lose_and_double_nothing(
    aw: CommandLine,
    kubeconfig: str,
    kubectl: Kubectl,
    second: Kubectl,
    tmp_path: Path,
) -> None:
    (tmp_path / "second").write_text(second("config", "view", "--raw"))
    sites = Site("real", kubeconfig, kubectl), Site("second", str(tmp_path / "second"), second)
    publish_ledger(api := Api(aw.portal))
    ledgers = [Ledger(api, *sites) for _ in SCENARIOS]
    try:
        survive(aw.portal, list(map(partial, SCENARIOS, ledgers, strict=True)), kills=30)
    finally:
        kubectl("delete", "namespace", *(one.name for one in ledgers), "--wait=false", "--ignore-not-found")
