"""A service on a practice cluster, for tests that read from its pods."""

from __future__ import annotations

import base64
from collections.abc import AsyncIterator, Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from asgiref.sync import sync_to_async
from django.db import connections

from anywhere.accounts.actions import create_token
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Credential
from anywhere.helm.gateway import ReleaseRequest
from anywhere.operations import runner
from anywhere.operations.errors import CheckAgain
from anywhere.operations.run import Run
from practice import client
from services.core.models import Service
from services.core.operations.readiness import settle
from tests.practice.conftest import PracticeServer
from tests.practice.session import Session, workload
from tests.support import factories
from tests.support.charts import write_chart
from tests.support.waiting import wait_for


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PracticeServer]:
    one = PracticeServer(tmp_path_factory.mktemp("live"))
    one.start()
    yield one
    one.end()


@pytest.fixture
async def _database(monkeypatch) -> AsyncIterator[None]:
    """Let the threads of the streams close their connections, or the database cannot be dropped."""
    monkeypatch.setitem(connections.settings["default"], "CONN_MAX_AGE", 0)
    yield
    await sync_to_async(connections.close_all)()
    connections.close_all()


@pytest.fixture
def log_rate() -> int:
    """Return how many lines each container prints a second."""
    return 1


@pytest.fixture
def practice(server: PracticeServer, tmp_path: Path, log_rate: int) -> Iterator[Session]:
    session = server.cluster(tmp_path, log_rate=log_rate)
    yield session
    client.delete_cluster(server.home, session.id)


@pytest.fixture
def service(practice: Session, settings: Any, tmp_path: Path) -> Service:
    """Return a service without pods; its namespace has an unrelated pod."""
    settings.RUN_DIR, settings.CHART_CACHE = tmp_path / "run", tmp_path / "charts"
    config = yaml.safe_load(practice.kubeconfig.read_text())["clusters"][0]["cluster"]
    acme = factories.organization("acme", owner=factories.user("alice@example.com"))
    cluster = factories.cluster(
        acme, server=practice.server, ca_data=base64.b64decode(config["certificate-authority-data"]), is_practice=True
    )
    credential = Credential(cluster=cluster, kind="token")
    credential.secret = {"token": practice.token}
    credential.save(force_insert=True)
    made = factories.service(acme, "web", cluster=cluster)
    practice.make("/apis/apps/v1/namespaces/default/deployments", workload("other"))
    return made


@pytest.fixture
def install(service: Service, practice: Session, tmp_path: Path) -> Callable[..., None]:
    def do(pods: int = 2, **values: Any) -> None:
        chart, wanted = write_chart(tmp_path / "charts", "web"), {"replicas": pods, "image": "web:1", **values}
        request = ReleaseRequest(service.name, service.namespace, chart, wanted, owner=str(service.pk))
        with open_cluster(access_of(service.cluster)) as gateways:
            gateways.helm.install_or_upgrade(request)
        wait_for(lambda: len([p for p in practice.pods() if p["status"]["phase"] == "Running"]) > pods)

    return do


@pytest.fixture
def token(service: Service) -> str:
    return create_token(service.organization.memberships.get().user, "test", None)[1]


@pytest.fixture
def suspensions(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Suspend each step's first wait before it checks anything, and resume it at once; return these steps."""
    begin, run, seen, steps = Run.begin_wait, runner.run, set(), []

    def suspend(self: Run, step: str, seconds: float) -> None:
        begin(self, step, seconds)
        if (self.operation.pk, step) not in seen:
            seen.add((self.operation.pk, step))
            steps.append(step)
            raise CheckAgain(0)

    def resumed(*arguments: Any) -> str:
        before, state = len(steps), run(*arguments)
        return resumed(*arguments) if len(steps) > before else state

    monkeypatch.setattr(settle, "HOLD_SECONDS", 0)
    monkeypatch.setattr(Run, "begin_wait", suspend)
    monkeypatch.setattr(runner, "run", resumed)
    return steps
