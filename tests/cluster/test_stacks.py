"""A stack that does not fit a real cluster creates nothing there."""

from __future__ import annotations

import os
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from django.utils import timezone

from anywhere.clusters import actions as clusters
from anywhere.clusters.connection import access_with, endpoint_from_record
from anywhere.clusters.gateways import connect
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules import kubeconfig as rules
from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.operations import runner
from anywhere.operations.models import FINAL, Operation
from catalog import access
from catalog.charts import bundled
from catalog.publishing.actions import bundled_provider, publish_archive, publish_bundled_stacks
from services.core.actions import stack_requests
from services.core.models import Stack
from tests.charts.chart import ROOT
from tests.support import factories
from tests.support import stacks as shop
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.django_db(transaction=True), pytest.mark.ci]


Install = Callable[..., tuple[Stack, Operation]]


def work_all(operation: Operation, seconds: float = 600) -> Operation:
    """Return the operation once it has ended; one worker runs all due operations."""

    def has_ended() -> bool:
        for each in Operation.objects.exclude(state__in=FINAL).order_by("created_at"):
            runner.run(str(each.pk))
        operation.refresh_from_db()
        return operation.state in FINAL

    wait_for(has_ended, lambda: f"still {operation.state}: {operation.steps}", seconds)
    return operation


@pytest.fixture
def admin() -> Iterator[KubernetesGateway]:
    """Return the cluster, accessed as its administrator."""
    record = rules.parse(Path(os.environ["KUBECONFIG"]).read_text(), now=timezone.now())
    with connect(access_with(Cluster(), {**endpoint_from_record(record), **record.secret()})) as gateways:
        yield gateways.kubernetes


@pytest.fixture
def install(settings: Any, tmp_path: Path, admin: KubernetesGateway) -> Iterator[Install]:
    """Return a function that requests the stack `shop-stack` in a dedicated namespace."""
    settings.CHART_CACHE = tmp_path / "cache"
    settings.OPERATION_LEASE_SECONDS, settings.OPERATION_HEARTBEAT_SECONDS = 6, 1
    alice = factories.user()
    acme = factories.organization(owner=alice)
    charts = shop.write(tmp_path / "charts")
    for folder in (ROOT / "postgresql", ROOT / "valkey", charts / "shop"):
        publish_archive(bundled_provider(), bundled.pack_folder(folder))
    publish_bundled_stacks(charts)
    kubeconfig = Path(os.environ["KUBECONFIG"]).read_text()
    assert work_all(clusters.request_register(acme, alice, name="real", kubeconfig=kubeconfig)).state == "succeeded"
    cluster, name = Cluster.objects.get(), f"stack-{uuid.uuid4().hex[:6]}"

    def ask(**values: Any) -> tuple[Stack, Operation]:
        wanted = stack_requests.StackChoice(access.get_stack(alice, acme, "shop-stack"), None, name, name, values)
        return stack_requests.request_install(acme, alice, cluster=cluster, wanted=wanted)

    yield ask
    admin.delete(Ref("v1", "Namespace", name))
    work_all(clusters.request_remove(cluster, alice))


def uninstall(stack: Stack) -> Operation:
    """Return the ended operation."""
    asked = stack_requests.request_uninstall(stack, stack.requested_by, delete_data=False, confirm="")  # type: ignore[arg-type]
    return work_all(asked)


def test_a_stack_that_does_not_fit_creates_nothing(install, admin):
    stack, operation = install(db={"resources": {"memory": "900Gi"}})
    ended = work_all(operation)
    assert (ended.state, ended.error["code"]) == ("failed", "preflight.pod_too_large")
    assert ended.error["code"] == "preflight.pod_too_large" and f"{stack.name}-db" in ended.error["title"]
    assert admin.find(Ref("v1", "Namespace", stack.name)) is None
    assert uninstall(stack).state == "succeeded"
