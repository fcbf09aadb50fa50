"""Monitoring installed by one click: a service's series and alerts reach its organization, and no other."""

from __future__ import annotations

import json
import os
import secrets
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.cluster.path.commands import Kubectl, done
from tests.cluster.path.life_ways import Rest
from tests.cluster.path.told import Told, install_monitoring, telling_portal
from tests.support.charts import deployment
from tests.support.stacks import PACKAGE
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("monitoring"), pytest.mark.images("prometheus")]
VALKEY_CLI = "REDISCLI_AUTH=$(cat /auth/node-password) valkey-cli --user anywhere-node --no-auth-warning"
WITHOUT_PRIMARY = "rule.ValkeyWithoutPrimary"


@pytest.fixture(scope="module")
def told(kubeconfig: str, kubectl: Kubectl, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Told]:
    """Return a portal that sends notices, with monitoring on its cluster until the tests end."""
    try:
        with telling_portal(kubeconfig, tmp_path_factory.mktemp("told")) as made:
            cluster = install_monitoring(made.api)
            (installed,) = made.aw.json("services", "list")
            done(made.aw, "services", "change", installed["id"], "--set", "scrape.seconds=10")
            assert made.api.call("GET", f"clusters/{cluster}/monitoring/")["state"] == "ready"
            yield made
    finally:
        kubectl("delete", "namespace", "monitoring", "--ignore-not-found", check=False)


@pytest.fixture(scope="module")
def name(told: Told, kubectl: Kubectl) -> Iterator[str]:
    """Return the name of a Valkey with its exporter, and of its namespace."""
    chosen = f"{os.environ.get('ANYWHERE_CLUSTER_PREFIX', 't')}-{secrets.token_hex(3)}"
    try:
        done(told.aw, "install", "valkey", chosen, "--cluster", "real", "--set", "metrics.enabled=true")
        yield chosen
    finally:
        kubectl("delete", "namespace", chosen, "--wait=false", "--ignore-not-found", check=False)


def test_a_service_shows_its_series(told: Told, name: str) -> None:
    aw, api = told.aw, told.api
    service = api.service(name)

    def filled() -> dict[str, Any] | None:
        found = api.call("GET", f"services/{service['id']}/metrics/")
        assert found["state"] in {"ready", "no_data"}, found
        panels = {
            panel["id"]: panel
            for panel in found["panels"]
            if any(value is not None for series in panel["series"] for value in series["values"])
        }
        return panels if panels.keys() >= {"cpu", "memory", "commands", "clients"} else None

    panels = wait_for(filled, "CPU, memory and the panels of the package have values", 240)
    assert not any(panel["problem"] for panel in panels.values())
    advice = aw.json("services", "right-size", name)
    used = {one["resource"]: one["used"] for one in advice["results"] if one["path"] == "resources"}
    assert (advice["state"], advice["values"]) == ("too_little_history", {})
    assert 0 < used["cpu"] < 1 and 2**20 < used["memory"] < 2**27


def test_an_alert_of_a_package_and_its_end_reach_a_webhook_and_a_mailbox(
    told: Told, kubectl: Kubectl, name: str
) -> None:
    def replicate(source: str) -> None:
        kubectl("-n", name, "exec", f"{name}-0", "-c", "valkey", "--", "sh", "-c", f"{VALKEY_CLI} replicaof {source}")

    def events() -> list[str]:
        entries = [entry for request in told.hook.requests for entry in json.loads(request.body)["data"]["alerts"]]
        return [entry["event"] for entry in entries if (entry["service"], entry["code"]) == (name, WITHOUT_PRIMARY)]

    def is_mailed(event: str, title: str) -> bool:
        texts = [mail.get_body(("plain",)) for mail in list(told.box.mails)]  # a mail may hold several alerts
        lines = [line for text in texts if text for line in text.get_content().splitlines()]
        return any(line.startswith(event) and line.endswith(title) for line in lines)

    replicate("127.0.0.1 9")
    wait_for(lambda: "opened" in events(), "the alert is told", 360)
    (alert,) = [alert for alert in told.aw.json("alerts") if alert["code"] == WITHOUT_PRIMARY]
    assert (alert["source"], alert["service"]["name"]) == ("package", name) and alert["next"]
    wait_for(lambda: is_mailed(alert["severity"].capitalize(), alert["title"]), "by mail too", 60)
    replicate("no one")
    wait_for(lambda: "resolved" in events(), "its end is told", 360)
    wait_for(lambda: is_mailed("Resolved", alert["title"]), "by mail too", 60)


def write_watcher(folder: Path, **selectors: str) -> str:
    """Return the folder of a chart with a panel of memory for each selector of series."""
    query = "sum by (pod) (container_memory_working_set_bytes{%s})"
    panels = [
        {"title": title, "kind": "line", "unit": "bytes", "queries": [{"label": "{{pod}}", "expression": query % one}]}
        for title, one in selectors.items()
    ]
    parts = {part: f"monitoring/{part}.yaml" for part in ("alerts", "dashboard")}
    alert = {"name": "Down", "for": "1m", "severity": "info", "summary": "It is down.", "help": "Start it."}
    files = {
        "Chart.yaml": "apiVersion: v2\nname: watcher\nversion: 1.0.0\n",
        "values.yaml": "size: 1\n",
        "package.yaml": yaml.safe_dump(yaml.safe_load(PACKAGE) | {"monitoring": parts}),
        "plans/small.yaml": "{}",
        parts["alerts"]: yaml.safe_dump({"alerts": [{**alert, "expression": 'up{namespace="$namespace"} == 0'}]}),
        parts["dashboard"]: yaml.safe_dump({"panels": panels}),
        "templates/main.yaml": deployment({"image": "registry.k8s.io/pause:3.10.1"}),
    }
    for file, text in files.items():
        (folder / file).parent.mkdir(exist_ok=True)
        (folder / file).write_text(text)
    return str(folder)


def test_an_organization_does_not_get_the_series_of_another(
    told: Told, kubeconfig: str, name: str, tmp_path: Path
) -> None:
    aw, api = told.aw, told.api
    theirs = Rest(api, "watcher", organization=name, cluster="theirs")
    api.call("POST", "organizations/", {"name": name, "slug": name})
    api.call("POST", "providers/", {"organization": name, "slug": name, "name": name})
    registration = {"name": "theirs", "kubeconfig": Path(kubeconfig).read_text()}
    cluster = theirs.run("POST", f"organizations/{name}/clusters/", registration)["subject"]["id"]
    endpoint = {"namespace": "monitoring", "service": "prometheus", "port": 9090}
    api.call("POST", f"clusters/{cluster}/monitoring/", {"endpoint": endpoint})

    own, whole = 'namespace="$namespace", pod=~"$release-.*"', 'namespace="$namespace"'
    named = write_watcher(tmp_path, Own=own, Named=f'namespace="{name}", pod!="$release"')
    refusal = aw.json("publish", named, "--provider", name, code=1)["error"]
    assert refusal["code"] == "package.dashboard" and "Named" in refusal["detail"]

    aw.json("publish", write_watcher(tmp_path, Own=own, Whole=whole), "--provider", name)
    theirs.install(f"{name}/watcher", "", {}, namespace=name)

    def filled() -> dict[str, Any] | None:
        panels = {panel["id"]: panel for panel in api.call("GET", f"{theirs.service}metrics/")["panels"]}
        return panels if panels.get("own", {}).get("series") else None

    panels = wait_for(filled, "the panel of its own pods has values", 240)
    assert panels["whole"]["problem"] and not panels["whole"]["series"]
    assert not [one["label"] for panel in panels.values() for one in panel["series"] if name in one["label"]]
