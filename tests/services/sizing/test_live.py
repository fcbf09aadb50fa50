"""Advice for charts that Helm renders, from a Prometheus whose history the test sets."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml
from django.utils import timezone

from anywhere.clusters import gateways
from anywhere.helm.gateway import ReleaseRequest
from anywhere.kubernetes.errors import Forbidden
from catalog.charts.bundled import pack_folder
from catalog.charts.reading import NO_CLUSTER
from catalog.publishing.actions import publish_archive
from catalog.rules.values import holds, overlay
from services.core.models import Revision, Service
from services.metrics.live.metrics import NO_PERMISSION
from services.sizing.rules import advice, blocks
from services.sizing.rules.advice import MIB
from services.watcher import writer
from services.watcher.restarts import restarts
from tests.catalog.archives import chart
from tests.charts.chart import CHARTS, ROOT, default_values
from tests.services.policies import readings
from tests.support import factories, fakes
from tests.support.bundled import definition_of

pytestmark = pytest.mark.ci

VALUES = """\
resources: {}
proxy: {resources: {requests: {cpu: 11m, memory: 256Mi}, limits: {cpu: 100m}}}
backup: {resources: {requests: {cpu: 500m, memory: 256Mi}}}
unused: {resources: {}}
"""
TEMPLATE = """\
{{- if eq .Values.proxy.resources.requests.memory "128Mi" }}{{ fail "The proxy needs more." }}{{ end }}
{{- $preset := dict "requests" (dict "cpu" "500m" "memory" "512Mi") "limits" (dict "memory" "512Mi") }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - {name: server, image: web, resources: {{ toJson (default $preset .Values.resources) }}}
        - {name: proxy, image: web, resources: {{ toJson .Values.proxy.resources }}}
        - {name: backup, image: web, resources: {{ toJson .Values.backup.resources }}}
        - {name: fixed, image: web, resources: {requests: {cpu: 12m}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: first-backup}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: backup, image: web, resources: {{ toJson .Values.backup.resources }}}]
"""
USE = {"server": (0.1, 280 * MIB), "proxy": (0.1, 10 * MIB), "backup": (0.01, 10 * MIB)}


def render(request: ReleaseRequest) -> list[Any]:
    with gateways.connect(NO_CLUSTER) as real:
        return real.helm.template(request, "v1.36.0")


@dataclass
class Shop:
    """A service, and the history that Prometheus has of it."""

    service: Service
    client: Any
    hours: int = 72
    queries: list[str] = field(default_factory=list)

    def prometheus(self, path: str, query: dict[str, str]) -> Any:
        """Return a constant use for the last hours."""
        self.queries.append(query["query"])
        use = USE[re.findall(r'container="(\w+)"', query["query"])[0]]["memory" in query["query"]]
        times = range(int(query["start"]), int(query["end"]) + 1, int(query["step"]))[-self.hours * 12 :]
        return {"data": {"result": [{"metric": {}, "values": [[at, str(use)] for at in times]}]}}

    def advice(self) -> dict[str, Any]:
        """Return the response, with the reasons by (path, resource)."""
        answer = self.client.get(f"/api/v1/services/{self.service.pk}/right-sizing/").json()
        return answer | {"reasons": {(one["path"], one["resource"]): one["reason"] for one in answer["results"]}}

    def kill(self, container: str) -> None:
        """Record what the watcher does when a container has run out of memory."""
        ended = {"reason": "OOMKilled", "exitCode": 137, "finishedAt": timezone.now().isoformat()}
        status = {"name": container, "restartCount": 1, "lastState": {"terminated": ended}}
        pod = {"metadata": {"name": "web-0", "uid": "u"}, "status": {"containerStatuses": [status]}}
        writer.write_events([writer.ServiceEvent(self.service.pk, one, "restart") for one in restarts(None, pod)])

    def apply(self, values: dict[str, Any]) -> None:
        """Make the values those of a new revision."""
        Service.objects.update(values=values)
        Revision.objects.create(service=self.service, number=2, version=self.service.version, values=values)


@pytest.fixture
def shop(transactional_db, settings, tmp_path: Path) -> Iterator[Shop]:
    settings.CHART_CACHE = tmp_path
    settings.CACHES = {"default": {"BACKEND": "django.core.cache.backends.dummy.DummyCache"}}
    archive = chart({"templates/deployment.yaml": TEMPLATE, "values.yaml": VALUES})
    package, owner = publish_archive(factories.provider(), archive).package, factories.user()
    package.refresh_from_db()
    service = factories.service(factories.organization(owner=owner), package=package, objects_seen=readings.seen("web"))
    Revision.objects.update(created_at=timezone.now() - timedelta(days=1))
    readings.attach(service.cluster)
    settings.CONNECTOR = "tests.support.fakes.connect"
    made, there = Shop(service, factories.client(owner)), fakes.FAKES.cluster(service.cluster.server)
    there.render, there.services["monitoring", "http:prometheus:9090"] = render, made.prometheus
    yield made
    del fakes.FAKES.clusters[service.cluster.server]


def test_a_third_party_chart_gets_advice_that_it_accepts_and_then_no_more(shop):
    first = shop.advice()
    assert first["state"] == "ready" and "3 days" in first["detail"]
    assert first["results"][0] == {
        "path": "resources", "containers": ["server"], "resource": "cpu", "requested": 0.5, "used": 0.1, "hours": 72,
        "advised": 0.12, "reason": first["reasons"]["resources", "cpu"],
    }  # fmt: skip
    assert first["values"] == {
        "resources": {"requests": {"cpu": "120m", "memory": "336Mi"}, "limits": {"memory": "512Mi"}},
        "proxy": {"resources": {"requests": {"cpu": "120m"}, "limits": {"cpu": "120m"}}},
    }
    assert first["reasons"]["proxy.resources", "memory"] == advice.REFUSED
    assert first["reasons"]["backup.resources", "cpu"] == advice.SHARED_WITH_JOBS
    assert all('namespace="default", pod=~"web-[0-9]+"' in query for query in shop.queries)
    shop.apply(first["values"])
    assert shop.advice()["values"] == {}


def test_with_too_little_history_the_use_is_shown_without_advice(shop):
    shop.hours = 23
    answer = shop.advice()
    assert (answer["state"], answer["values"], answer["results"][0]["used"]) == ("too_little_history", {}, 0.1)
    assert "has 23" in answer["detail"]


def test_a_kill_raises_memory_once_also_without_monitoring(shop):
    clusters = type(shop.service.cluster).objects
    clusters.update(prometheus=None)
    assert (shop.advice()["state"], shop.advice()["results"]) == ("not_installed", [])
    shop.kill("server")
    values = shop.advice()["values"]
    assert values == {"resources": {"requests": {"cpu": "500m", "memory": "624Mi"}, "limits": {"memory": "624Mi"}}}
    shop.apply(values)
    assert shop.advice()["values"] == {}
    clusters.update(prometheus=shop.service.cluster.prometheus)
    assert shop.advice()["reasons"]["resources", "memory"] == advice.KILLED_EARLIER


def test_a_request_that_a_policy_scales_by_is_not_lowered(shop):
    factories.policy(shop.service, kind="load", spec={"metric": "cpu"})
    answer = shop.advice()
    assert answer["reasons"]["resources", "cpu"] == advice.AUTOSCALED
    assert answer["values"]["resources"]["requests"] == {"cpu": "500m", "memory": "336Mi"}


def test_a_cluster_that_does_not_answer_is_said(shop):
    there = fakes.FAKES.cluster(shop.service.cluster.server)
    there.fail("ask_service", Forbidden("No."))
    answer = shop.advice()
    assert (answer["state"], answer["detail"], answer["values"]) == ("unreachable", NO_PERMISSION, {})
    there.reachable = False
    assert shop.advice()["state"] == "unreachable"


@pytest.mark.parametrize("name", [name for name in CHARTS if not name.endswith("job")])  # which has no workload
def test_every_request_of_a_bundled_package_is_found(name, settings, tmp_path):
    settings.CHART_CACHE = tmp_path
    (archive := tmp_path / "chart.tgz").write_bytes(pack_folder(ROOT / name))
    files = (ROOT / name / "ci/required-values.yaml", ROOT / name / "plans/standard.yaml")
    own = overlay([yaml.safe_load(file.read_text()) or {} for file in files if file.exists()])
    values, plain = overlay([default_values(name), own]), render(ReleaseRequest("shop", "apps", archive, own))
    marked = blocks.markers(blocks.candidates(values), plain)
    probed = render(ReleaseRequest("shop", "apps", archive, overlay([own, blocks.probe(marked)])))
    found = {f"{one.path}.memory" for one in blocks.with_containers(marked, plain, probed) if one.followers("memory")}
    # Spark's driver creates its executors, so no workload has them. The probe's sidecar gets no advice.
    costs = [
        cost for cost in definition_of(name)["costs"] if not cost["path"].startswith(("executors.", "clientProbe."))
    ]
    assert found >= {one["path"] for one in costs if one["unit"] == "memory" and holds(one, values)} != set()
