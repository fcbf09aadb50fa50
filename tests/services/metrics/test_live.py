"""The metrics of a service: from its cluster's Prometheus, and without one."""

from __future__ import annotations

import re
import shutil
import threading
import time

import pytest

from anywhere.kubernetes.errors import Forbidden, Invalid, Unreachable
from catalog.charts import cache
from catalog.charts.bundled import pack_folder
from catalog.errors import InvalidPackage
from catalog.publishing.actions import publish_archive
from services.core.models import Sighting
from services.metrics.api.views import MetricsOut
from services.metrics.live import metrics, usage
from services.metrics.selectors.monitoring import OWN_PROMETHEUS
from tests.charts.chart import ROOT
from tests.services.metrics.measured import SERVER, service, there, with_volume
from tests.support import factories
from tests.support.waiting import PATIENCE

__all__ = ["there"]

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
HOUR = 3600


def prometheus(there, answer):
    there.services[OWN_PROMETHEUS.namespace, OWN_PROMETHEUS.proxied] = answer
    return there


def matrix(*series):
    return {"status": "success", "data": {"resultType": "matrix", "result": list(series)}}


def one_series(path, query):
    start, step = int(query["start"]), int(query["step"])
    name = "persistentvolumeclaim" if "volume_stats" in query["query"] else "pod"
    metric = {name: "data-db-0" if name != "pod" else "db-0"}
    end = int(query["end"])
    return matrix({"metric": metric, "values": [[start, "1"], [start + 2 * step, "2"], [end, "0.5"]]})


def read(made, *wanted):
    return metrics.read_metrics(made, time.time() - HOUR, time.time(), wanted)


def test_series_lie_on_the_grid_beside_requests_and_limits(there):
    prometheus(there, one_series)
    found = read(service(there))
    assert (found["state"], found["source"]) == ("simulated", "prometheus in namespace monitoring")
    assert [panel["id"] for panel in found["panels"]] == ["cpu", "memory", "restarts", "disk"]
    assert all(len(one["values"]) == len(found["times"]) for panel in found["panels"] for one in panel["series"])
    cpu, memory, _, disk = (panel["series"] for panel in found["panels"])
    assert [(one["label"], one["values"][:3], one["limit"]) for one in cpu] == [
        ("db-0", [1.0, None, 2.0], False), ("Requested for each pod", [0.5] * 3, True),
    ]  # fmt: skip
    assert [one["label"] for one in memory] == ["db-0", "Requested for each pod", "Limit for each pod"]
    assert [(one["label"], one["limit"]) for one in disk] == [("data-db-0", False), ("Size of data-db-0", True)]
    assert found["now"] == {
        "cpu": {"used": 0.5, "requested": 0.5, "limit": None},
        "memory": {"used": 0.5, "requested": 2.0**30, "limit": 2.0**31},
        "restarts": 3, "volumes": [{"name": "data-db-0", "used": 0.5, "capacity": 2.0**31, "shares_disk": False}],
    }  # fmt: skip


@pytest.mark.parametrize("kind", ["containers", "initContainers"])
def test_the_limit_of_a_sidecar_alone_is_not_that_of_its_pod(kind):
    spec = {"containers": [{"resources": {"limits": {"memory": "1Gi"}}}], "initContainers": []}
    spec[kind].append({"restartPolicy": "Always", "resources": {"limits": {"cpu": "100m", "memory": "1Gi"}}})
    found = usage.usage_of([{"metadata": {"name": "db-0"}, "spec": spec}], [])
    assert [found["amounts"][name]["limit"] for name in ("cpu", "memory")] == [None, 2.0**31]
    assert [label for label, _ in found["lines"]["cpu"]] == ["Requested for each pod"]


def test_only_the_wanted_panels_are_shown(there):
    prometheus(there, one_series)
    assert [panel["id"] for panel in read(service(there), "memory")["panels"]] == ["memory"]


def test_without_monitoring_only_current_usage_is_shown(there):
    found = read(service(there, is_practice=False))
    assert (found["state"], found["panels"], found["source"]) == ("not_installed", [], "")
    assert "Install it" in found["detail"]
    assert found["now"]["cpu"] == {"used": None, "requested": 0.5, "limit": None}
    assert found["now"]["volumes"] == [{"name": "data-db-0", "used": None, "capacity": 2.0**31, "shares_disk": False}]


def df(blocks):
    """Return df output for a volume with 1 GiB unavailable, part of which is only reserved."""
    row = f"/dev/sdb1 {blocks} 900000 {blocks - 2**20} 54% /var/my data"
    return f"Filesystem 1024-blocks Used Available Capacity Mounted on\n{row}\n"


@pytest.mark.parametrize(
    ("answers", "used", "capacity"),
    [
        ([df(2_000_000)], 2**30, 2**31),
        ([df(2**26)], 2**30, 2**36),  # a folder on the disk of the node
        ([Invalid("no df", code="command.not_started"), df(2_000_000)], 2**30, 2**31),
        ([Forbidden("is forbidden"), "df: no such file"], None, 2**31),
    ],
)
def test_without_monitoring_a_container_tells_how_full_its_volume_is(there, answers, used, capacity):
    made, ran = with_volume(there, *answers)
    found = read(made)
    assert found["state"] == "not_installed" and ran == [["df", "-Pk", "/var/my data"]] * len(answers)
    volume = {"name": "data-db-0", "used": used, "capacity": capacity, "shares_disk": capacity == 2**36}
    assert found["now"]["volumes"] == [volume]


def test_current_usage_is_read_once_for_all_ranges_and_panels(there, settings, monkeypatch):
    settings.CACHES = {"default": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}
    made, _ = with_volume(there, df(2_000_000))
    first = read(made)["now"]
    monkeypatch.setattr(metrics, "read_usage", lambda *_: pytest.fail("read again"))
    assert read(made, "cpu")["now"] == first


def test_a_volume_measurement_is_cached_across_requests(there, settings):
    settings.CACHES = {"default": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}
    made, ran = with_volume(there, df(2_000_000))
    assert read(made)["now"] == read(made, "cpu")["now"] and len(ran) == 1


def test_no_command_runs_while_prometheus_has_values(there):
    def answer(path, query):
        value = 2**35 if "available_bytes" in query["query"] else 2**36
        return matrix({"metric": {"persistentvolumeclaim": "data-db-0"}, "values": [[int(query["end"]), str(value)]]})

    made, ran = with_volume(prometheus(there, answer))
    made.cluster.prometheus = OWN_PROMETHEUS.as_dict()
    found = read(made)
    assert found["now"]["volumes"] == [{"name": "data-db-0", "used": 2**35, "capacity": 2**36, "shares_disk": True}]
    [disk] = [panel for panel in found["panels"] if panel["id"] == "disk"]
    assert all("node's disk" in one["label"] for one in disk["series"]) and not ran


def test_the_cluster_itself_tells_what_is_used(there):
    made = service(there, is_practice=False)
    for name, cpu in (("db-0", "250m"), ("db-other-0", "4")):
        usage = {"name": "main", "usage": {"cpu": cpu, "memory": "64Mi"}}
        there.put(
            {
                "apiVersion": "metrics.k8s.io/v1beta1",
                "kind": "Pod",  # the fake derives the plural from this
                "metadata": {"name": name, "namespace": "shop"},
                "containers": [usage],
            }  # fmt: skip
        )
    now = read(made)["now"]
    assert (now["cpu"]["used"], now["memory"]["used"]) == (0.25, 64 * 2.0**20)


@pytest.mark.parametrize(
    ("error", "message"),
    [
        (Unreachable("no endpoints available"), "no endpoints available"),
        (Forbidden("is forbidden"), metrics.NO_PERMISSION),
        (None, metrics.prometheus_gone("prometheus", "monitoring")),
    ],
)
def test_an_unreachable_prometheus_is_reported_with_advice(there, error, message):
    def refuse(path, query):
        raise error

    if error:
        prometheus(there, refuse)
    found = read(service(there))
    assert (found["state"], found["panels"]) == ("unreachable", [])
    assert message in found["detail"] and found["now"]["restarts"] == 3


def test_an_unreachable_cluster_is_reported_as_a_state(there):
    made = service(there)
    there.reachable = False
    found = read(made)
    assert (found["state"], found["now"]["restarts"]) == ("unreachable", None)


def test_one_query_that_is_refused_leaves_the_other_panels(there):
    def answer(path, query):
        if "memory" in query["query"]:
            raise Invalid("query processing would load too many samples into memory")
        return one_series(path, query)

    prometheus(there, answer)
    found = read(service(there))
    problems = {panel["id"]: panel["problem"] for panel in found["panels"]}
    assert found["state"] == "simulated" and "too many samples" in problems["memory"] and not problems["cpu"]


@pytest.mark.parametrize("is_taken", [True, False])
def test_a_real_prometheus_is_asked_once_and_each_query_alone_when_it_refuses(there, is_taken):
    sent = []

    def answer(path, query):
        parts = query["query"].split("label_replace(")[1:] or [""]
        sent.append(len(parts))
        if len(parts) > 1 and not is_taken:
            raise Invalid("many-to-many matching not allowed")
        series = one_series(path, query)["data"]["result"][0]
        found = [re.search(r'"anywhere_query", "(\d+)"', part) for part in parts]
        return matrix(*(
            {**series, "metric": {"pod": "db-0", **({"anywhere_query": one[1]} if one else {})}} for one in found
        ))  # fmt: skip

    prometheus(there, answer)
    made = service(there, is_practice=False)
    made.cluster.prometheus = OWN_PROMETHEUS.as_dict()
    found = read(made)
    assert (found["state"], sent) == ("ready", [5] if is_taken else [5, 1, 1, 1, 1, 1])
    assert [len([one for one in panel["series"] if not one["limit"]]) for panel in found["panels"]] == [1] * 4
    assert found["panels"][0]["series"][0]["label"] == "db-0" and not any(one["problem"] for one in found["panels"])


def test_queries_do_not_wait_for_current_usage(there, monkeypatch):
    asked, read_usage = threading.Event(), metrics.read_usage
    prometheus(there, lambda path, query: asked.set() or one_series(path, query))

    def after_a_query(*arguments):
        assert asked.wait(PATIENCE)
        return read_usage(*arguments)

    monkeypatch.setattr(metrics, "read_usage", after_a_query)
    assert read(service(there))["state"] == "simulated"


def test_empty_results_are_reported_as_no_data(there):
    prometheus(there, lambda path, query: matrix())
    made, now = service(there), time.time()
    found = [metrics.read_metrics(made, now - span, now) for span in (HOUR, 24 * HOUR, 30 * 24 * HOUR)]
    assert {one["state"] for one in found} == {"no_data"}
    assert found[0]["detail"] == metrics.NO_DATA and "5 minutes" in found[1]["detail"]
    assert "3 hours" in found[2]["detail"], "a service of today has no point in a month"


PANELS = [
    {"title": title, "kind": "line", "unit": "count", "queries": [{"label": "{{pod}}", "expression": expression}]}
    for title, expression in (
        ("Own", 'up{namespace="$namespace", pod=~"$release-[0-9]+"}'),
        ("All", 'up{namespace="$namespace"}'),
        ("Foreign", 'up{namespace="bank"}'),
    )
]


def problems_of_package(monkeypatch, there, made):
    sent = []

    def answer(path, query):
        sent.append(query["query"])
        return one_series(path, query)

    prometheus(there, answer)
    monkeypatch.setattr(metrics, "panels_of", lambda version: PANELS)
    found = {panel["id"]: panel["problem"] for panel in read(made, "own", "all", "foreign")["panels"]}
    assert not any("bank" in query for query in sent)
    return found


def test_a_query_that_reads_another_namespace_is_not_sent(monkeypatch, there):
    found = problems_of_package(monkeypatch, there, service(there))
    assert (found["own"], found["all"]) == ("", "") and "needs namespace=" in found["foreign"]


def test_where_organizations_share_a_namespace_a_query_names_the_release(monkeypatch, there):
    made = service(there)
    other = factories.organization()
    cluster = factories.cluster(other, server=SERVER, is_practice=True)
    factories.service(other, "web", cluster=cluster, namespace="shop")
    found = problems_of_package(monkeypatch, there, made)
    assert found["own"] == "" and 'pod=~"$release-' in found["all"]
    factories.service(other, "db-other", cluster=cluster, namespace="shop")
    assert "db-" in problems_of_package(monkeypatch, there, made)["own"]


def test_empty_panels_of_a_package_come_with_what_to_do(there, settings, tmp_path):
    settings.CHART_CACHE = tmp_path
    package = publish_archive(factories.provider(), pack_folder(ROOT / "valkey")).package
    made = service(there, is_practice=False, package=package)
    made.cluster.prometheus = OWN_PROMETHEUS.as_dict()

    def hint(*wanted, **values):
        made.values = {"metrics": values}
        found = read(made, *wanted)["hint"]
        return found and (found["code"], found["setting"])

    assert hint() is None, "Prometheus does not answer"
    prometheus(there, lambda path, query: one_series(path, query) if "container_" in query["query"] else matrix())
    assert hint() == hint("commands") == ("metrics.off", "metrics.enabled")
    assert hint(enabled=True) == ("metrics.not_collected", "metrics.operator")
    assert hint(enabled=True, operator=True) == ("metrics.not_collected", "")
    assert hint("cpu") is None and hint("cpu", "commands", enabled=True) is None
    prometheus(there, one_series)
    assert hint(enabled=True) is None


def test_operations_and_changes_of_health_are_marks(there):
    made = service(there)
    done = factories.operation(
        made.organization,
        "change",
        summary="Upgrade to 2.0",
        subject_type="service",
        subject_id=made.pk,
        state="failed",
    )
    Sighting.objects.create(
        service=made, kind="health", at=done.created_at, level="warning", reason="degraded", message="One of two pods"
    )
    Sighting.objects.create(service=made, kind="cluster", at=done.created_at, reason="Pulled", message="x", key="1")
    found = [(mark["kind"], mark["title"], mark["severity"], mark["operation"]) for mark in read(made)["marks"]]
    assert found == [
        ("operation", "Upgrade to 2.0", "critical", str(done.pk)),
        ("health", "Degraded: One of two pods", "warning", None),
    ]


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("range=2h", "1h, 6h"), ("from=yesterday", "2026-01-31"), ("to=2026-01-31T12:00:00Z", "Give `from`"),
        ("from=2001-01-31T12:00:00Z", "90 days"), ("from=2090-01-31T12:00:00Z", "before now"),
        ("range=1h&from=2026-01-31T12:00:00Z", "either"),
    ],
)  # fmt: skip
def test_an_invalid_range_is_refused_with_the_reason(there, query, message):
    made = service(there)
    owner = factories.user()
    made.organization.memberships.create(user=owner, role=10)
    answer = factories.client(owner).get(f"/api/v1/services/{made.pk}/metrics/?{query}")
    assert answer.status_code == 400 and message in answer.json()["detail"]


def test_the_response_matches_its_serializer(there):
    prometheus(there, one_series)
    made = service(there)
    owner = factories.user()
    made.organization.memberships.create(user=owner, role=10)
    answer = factories.client(owner).get(f"/api/v1/services/{made.pk}/metrics/?panel=cpu&range=24h")
    document = answer.json()
    assert answer.status_code == 200 and document["step"] == 300 and document["from"] < document["to"]
    assert [panel["id"] for panel in document["panels"]] == ["cpu"]
    assert document == MetricsOut(document).data and document["to"].endswith("Z")


def through_rest(there, made):
    """Return the panels that a viewer gets of a service, and the queries that reached Prometheus for them."""
    queries = []

    def answer(path, query):
        queries.append(query["query"])
        return matrix()

    prometheus(there, answer)
    made.cluster.prometheus = OWN_PROMETHEUS.as_dict()
    made.cluster.save()
    viewer = factories.user()
    made.organization.memberships.create(user=viewer, role=10)
    response = factories.client(viewer).get(f"/api/v1/services/{made.pk}/metrics/")
    assert response.status_code == 200
    return {panel["id"]: panel for panel in response.json()["panels"]}, " ".join(queries)


def test_rest_sends_no_query_of_a_package_for_another_namespace(there, settings, tmp_path):
    settings.CHART_CACHE = tmp_path / "cache"
    package = publish_archive(factories.provider(), pack_folder(ROOT / "valkey")).package
    for chart in ("common", "valkey"):
        shutil.copytree(ROOT / chart, tmp_path / chart)
    dashboard = tmp_path / "valkey" / "monitoring" / "dashboard.yaml"
    dashboard.write_text(dashboard.read_text().replace("$namespace", "bank"))
    foreign = pack_folder(tmp_path / "valkey")
    with pytest.raises(InvalidPackage) as refusal:
        publish_archive(factories.provider(), foreign)
    assert refusal.value.code == "package.dashboard"
    made = service(there, is_practice=False, package=package)
    assert 'redis_connected_clients{namespace="shop"' in through_rest(there, made)[1]
    package.versions.update(digest=cache.store(foreign))  # as if publishing had accepted it
    queries = through_rest(there, made)[1]
    assert 'namespace="shop"' in queries and "bank" not in queries


def test_rest_refuses_what_would_read_another_organization_in_the_namespace(there, settings, tmp_path):
    settings.CHART_CACHE = tmp_path
    package = publish_archive(factories.provider(), pack_folder(ROOT / "valkey")).package
    made = service(there, is_practice=False, package=package)
    stranger = factories.user()
    other = factories.organization(owner=stranger)
    factories.service(other, "db-1", cluster=factories.cluster(other, server=SERVER), namespace="shop")
    panels, queries = through_rest(there, made)
    assert panels["commands"]["problem"] and not panels["commands"]["series"] and "redis_" not in queries
    assert factories.client(stranger).get(f"/api/v1/services/{made.pk}/metrics/").status_code == 404
