"""The simulated Prometheus of a practice cluster."""

from __future__ import annotations

import re
import time
from pathlib import Path
from urllib.parse import urlencode

import pytest
import yaml

from tests.support.waiting import PATIENCE, wait_for

from .session import Session, workload

pytestmark = pytest.mark.ci

PROXY = "/api/v1/namespaces/monitoring/services/http:prometheus:9090/proxy/api/v1"
ROOT = Path(__file__).parents[2]
CPU = 'sum by (pod) (rate(container_cpu_usage_seconds_total{namespace="default", pod=~"%s"}[2m]))'


def ask(practice: Session, expression: str, **times: int) -> list:
    """Return the series of an expression."""
    now = int(time.time())
    query = {"query": expression, "start": now - 3600, "end": now, "step": 30} | times
    return practice.get(f"{PROXY}/query_range?{urlencode(query)}")["data"]["result"]


def started(practice: Session, name: str = "web", **spec) -> None:
    """Wait until the pods of a new StatefulSet run."""
    practice.make("/apis/apps/v1/namespaces/default/statefulsets", workload(name, 2, "StatefulSet", **spec))
    wait_for(lambda: sum(pod["status"].get("phase") == "Running" for pod in practice.pods()) >= 2)


def test_each_pod_has_stable_series_that_start_at_its_creation(practice: Session) -> None:
    started(practice)
    now = int(time.time()) + 60
    found = wait_for(lambda: ask(practice, CPU % "web-[0-9]+", end=now, step=1))
    assert [one["metric"] for one in found] == [{"pod": "web-0"}, {"pod": "web-1"}]
    assert all(now - 120 < moment <= time.time() and 0 < float(value) < 1 for moment, value in found[0]["values"])
    again = ask(practice, CPU % "web-[0-9]+", end=now, step=1)[0]["values"]
    assert again[: len(found[0]["values"])] == found[0]["values"] or again[0] != found[0]["values"][0]
    assert ask(practice, CPU % "other-[0-9]+") == []


def test_every_panel_of_the_bundled_packages_returns_data(practice: Session) -> None:
    started(practice)
    end = int(time.time()) + 1
    answered = 0
    for path in ROOT.glob("helm-charts/*/monitoring/dashboard.yaml"):
        for panel in yaml.safe_load(path.read_text())["panels"]:
            for query in panel["queries"]:
                expression = query["expression"].replace("$namespace", "default").replace("$release", "web")
                answered += bool(ask(practice, expression, start=end - 5, end=end, step=1))
    assert answered > 30


def test_the_panels_show_a_healthy_service_in_their_units(practice: Session) -> None:
    started(practice)
    moment = int(time.time()) + 1
    wait_for(lambda: time.time() > moment)
    implausible = set()
    for path in ROOT.glob("helm-charts/*/monitoring/dashboard.yaml"):
        for panel in yaml.safe_load(path.read_text())["panels"]:
            is_bad_news = re.search(r"\b(down|fail\w*|errors?|lag|unavailable)\b", panel["title"], re.IGNORECASE)
            for query in panel["queries"]:
                expression = query["expression"].replace("$namespace", "default").replace("$release", "web")
                for one in ask(practice, expression, start=moment, end=moment, step=1):
                    value = float(one["values"][0][1])
                    is_odd = {"seconds": value >= 1, "bytes": 0 < value < 1024}.get(panel.get("unit"))
                    if is_odd or (is_bad_news and value):
                        implausible.add((path.parts[-3], panel["title"], value))
    assert implausible == set()


def test_the_panels_agree_with_each_other_and_with_the_cluster(practice: Session) -> None:
    started(practice)

    def now(chart: str, title: str, query: int = 0) -> float:
        panels = yaml.safe_load((ROOT / f"helm-charts/{chart}/monitoring/dashboard.yaml").read_text())["panels"]
        expression = next(one for one in panels if one["title"] == title)["queries"][query]["expression"]
        expression = expression.replace("$namespace", "default").replace("$release-version", "$release")
        found = ask(practice, expression.replace("$release", "web"), start=moment, end=moment, step=1)
        return sum(float(one["values"][0][1]) for one in found)

    moment = int(time.time()) + 1
    wait_for(lambda: time.time() > moment)
    assert (now("postgresql", "Primaries"), now("valkey", "Primary")) == (1, 1)
    assert (now("model-server", "Available replicas"), now("model-server", "Failures per replica")) == (2, 0)
    assert now("postgresql", "Rollbacks") < now("postgresql", "Commits") / 100
    assert now("model-server", "Request latency") < now("model-server", "Request latency", 1)
    assert now("valkey", "Data memory") / 2 < now("valkey", "Data memory", 1)
    assert now("model-server", "CPU per replica") == pytest.approx(
        sum(float(one["values"][0][1]) for one in ask(practice, CPU % "web-.*", start=moment, end=moment, step=1))
    )


def test_a_slow_regex_does_not_block_the_cluster(practice: Session) -> None:
    started(practice, "a" * 40)
    began = time.monotonic()
    assert ask(practice, CPU % "(a+)+x") == []
    assert time.monotonic() - began < PATIENCE, "backtracking would take hours"


def test_an_invalid_query_is_refused_as_prometheus_does(practice: Session) -> None:
    reply = practice.call("GET", f"{PROXY}/query_range?query=up&start=1&end=100000&step=1")
    assert reply.code == 400 and "11,000 points" in reply.body["error"]
    other = PROXY.replace("monitoring", "default")
    assert practice.call("GET", f"{other}/status/buildinfo").code == 404
