"""Releases of earlier charts move in place: to Patroni while a client writes, and to TLS, users and the pooler."""

import os
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import (
    Writer,
    answers,
    chart_at,
    numbers,
    primary,
    reachable,
    rows,
    wait_for_copies,
)
from tests.cluster.charts.postgresql_hook import refusal_of_hook
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-upgrades"), pytest.mark.images("pgbouncer")]
# A package index that has what the test image has.
INDEX = """
cd /tmp
for wheel in /wheels/*; do name=${wheel##*/}; name=$(echo ${name%%-*} | tr _ -); mkdir -p $name; cp $wheel $name; done
exec python3 -m http.server 8080
"""


@pytest.fixture(scope="module")
def index(release: Callable[[str, str], Release]) -> str:
    """Return the address of a package index in the namespace."""
    made = release("index", "postgresql")
    container = {
        "name": "index", "image": "docker.io/library/python:3.13-slim-patroni", "command": ["sh", "-c", INDEX],
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
    }  # fmt: skip
    security = {"runAsNonRoot": True, "runAsUser": 999, "seccompProfile": {"type": "RuntimeDefault"}}
    metadata = {"name": "index", "labels": {"app": "index"}}
    pod = {"securityContext": security, "containers": [container], "terminationGracePeriodSeconds": 0}
    made.api.create_namespaced_pod(made.namespace, {"metadata": metadata, "spec": pod})
    service = {"selector": metadata["labels"], "ports": [{"port": 8080}]}
    made.api.create_namespaced_service(made.namespace, {"metadata": metadata, "spec": service})
    return "http://index:8080"


@pytest.mark.alone  # on a busy machine, the pause comes close to its limit
def test_the_data_the_address_and_the_passwords_stay(
    release: Callable[[str, str], Release], index: str, tmp_path: Path
) -> None:
    commit, ordinal = "1e0dbc52", 2
    shop = release(f"shop-{commit}", "postgresql")
    values = {**reachable(shop), "replicas": 3, "primary": ordinal, "synchronous": {"replicas": 1}}
    del values["patroni"]
    replace(shop, chart=chart_at(commit, tmp_path)).bring_up(values)
    wait_for_copies(shop, 2)

    def kept() -> tuple:
        service = shop.api.read_namespaced_service(shop.name, shop.namespace)
        passwords = {key: text for key, text in shop.secret("auth").items() if key.endswith("password")}
        return service.spec.cluster_ip, shop.binding(), passwords, shop.claims()

    before, pods = kept(), {pod.metadata.uid for pod in shop.pods()}
    ledger = Ledger(write=Writer(shop))
    with ledger.running():
        refusal = refusal_of_hook(shop, {**values, "patroni": {"index": f"{index}/empty"}}, "patroni")
        assert "Patroni could not be fetched" in refusal
        assert {pod.metadata.uid for pod in shop.staying()} == pods and ledger.failed == 0
        seconds = shop.bring_up({**values, "patroni": {"index": index}})
    what = f"postgresql of {commit} moved to Patroni, at a load of {os.getloadavg()[0]:.1f}"
    report = ledger.report(what, numbers(shop), seconds)
    assert report.lost == 0 and report.longest_pause <= 60
    assert kept() == before and primary(shop) == f"{shop.name}-{ordinal}"
    wait_for_copies(shop, 2)
    assert f"took over from {shop.name}-{ordinal}" in shop.procedure("test-failover")
    assert set(numbers(shop)) >= set(ledger.acknowledged)


@pytest.mark.parametrize("commit", ["9e4c5da", "9e9de19f"])
def test_a_released_service_takes_tls_users_and_the_pooler(release, tmp_path: Path, commit: str) -> None:
    shop = release(f"one-{commit}", "postgresql")
    values = {key: value for key, value in reachable(shop).items() if key != "patroni"}
    replace(shop, chart=chart_at(commit, tmp_path)).bring_up(values)
    eventually(lambda: answers(shop), "its address leads to it", 60)
    rows(shop, "CREATE TABLE kept AS SELECT 1")
    before = shop.binding()
    more = {"tls": {"enabled": True}, "pooler": {"enabled": True}, "users": [{"name": "bi", "access": "read"}]}
    shop.bring_up(values | more)
    eventually(lambda: answers(shop), "its address leads to it", 60)
    assert before.items() <= shop.binding().items()
    assert rows(shop, "SELECT * FROM kept", sslmode="disable") == [(1,)]
    (authority := tmp_path / "ca.crt").write_text((login := shop.secret("binding-bi"))["ca.crt"])
    verified = {"user": "bi", "password": login["password"], "sslmode": "verify-ca", "sslrootcert": str(authority)}
    assert rows(shop, "SELECT * FROM kept", f"{shop.name}-0", port="6432", **verified) == [(1,)]
    shop.uninstall()
