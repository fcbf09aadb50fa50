"""Tests of detecting the address and login of charts that do not declare them, across publishers' styles."""

from __future__ import annotations

from base64 import b64encode
from typing import Any

import pytest

from catalog.rules.found_access import find_access

Object = dict[str, Any]


def service(name: str, *ports: tuple[str, int], **spec: Any) -> Object:
    return {
        "kind": "Service",
        "metadata": {"name": name},
        "spec": {"ports": [{"name": port, "port": number} for port, number in ports], **spec},
    }


def secret(name: str, *keys: str) -> Object:
    return {"kind": "Secret", "metadata": {"name": name}, "data": dict.fromkeys(keys, "eA==")}


def workload(**environment: Any) -> Object:
    told = [
        {"name": name, "valueFrom": {"secretKeyRef": {"name": value[0], "key": value[1]}}}
        if isinstance(value, tuple)
        else {"name": name, "value": value}
        for name, value in environment.items()
    ]
    return {
        "kind": "StatefulSet",
        "metadata": {"name": "w"},
        "spec": {"template": {"spec": {"containers": [{"env": told}]}}},
    }


def test_headless_services_metrics_ports_and_replication_passwords_are_skipped():
    found = find_access(
        [
            service("db-hl", ("tcp", 5432), clusterIP="None"),
            service("db-metrics", ("http-metrics", 9187)),
            service("db", ("tcp-metrics", 9187), ("tcp", 5432)),
            secret("db", "replication-password", "postgres-password"),
            workload(POSTGRES_PASSWORD=("db", "postgres-password"), POSTGRES_USER="ada", POSTGRES_DB="shop"),
        ]
    )
    assert (found.service, found.port, found.type) == ("db", 5432, "postgresql")
    assert found.login == {
        "username": {"value": "ada"},
        "password": {"secret": "db", "key": "postgres-password"},
        "database": {"value": "shop"},
    }


NOTES = """\
** Please be patient while the chart is being deployed **
  echo "Username: admin"
  echo "Password: $(kubectl get secret --namespace default shop -o jsonpath="{.data.shop-password}" | base64 -d)"
"""


def test_a_login_that_no_template_creates_is_found_in_the_notes():
    found = find_access([service("shop", ("http", 80), ("https", 443))], notes=NOTES)
    assert (found.port, found.type) == (80, "http")
    assert found.login == {"username": {"value": "admin"}, "password": {"secret": "shop", "key": "shop-password"}}


def test_the_password_of_a_subchart_is_not_that_of_the_service():
    own = [service("blog", ("http", 80)), workload(DB_PASSWORD=("blog-mariadb", "mariadb-password"))]
    inner = [service("blog-mariadb", ("mysql", 3306)), secret("blog-mariadb", "mariadb-password", "password")]
    notes = 'kubectl get secret blog-mariadb -o jsonpath="{.data.mariadb-password}"'
    found = find_access(own, inner, notes)
    assert (found.service, found.type, found.login) == ("blog", "http", {})


def test_an_umbrella_chart_uses_the_service_and_login_of_its_subcharts():
    found = find_access([], [service("metrics-grafana", ("service", 80)), secret("metrics-grafana", "admin-password")])
    assert (found.service, found.login["username"]) == ("metrics-grafana", {"value": "admin"})


def test_the_first_of_a_list_of_passwords_is_used():
    notes = "kubectl get secret k-users -o jsonpath='{.data.client-passwords}' | base64 -d | cut -d , -f 1"
    found = find_access([service("k", ("tcp-client", 9092))], notes=notes)
    assert found.login["password"] == {"secret": "k-users", "key": "client-passwords", "part": "first"}


def test_a_database_is_entered_as_its_first_user_whatever_the_key_is_called():
    found = find_access([service("db", ("tcp", 5432)), secret("db", "admin-password")])
    assert found.login["username"] == {"value": "postgres"}


def files(kind: str, **texts: str) -> Object:
    """Return an object with these files; `__` in a name stands for a dot."""
    return {"kind": kind, "metadata": {"name": "w"}, "data": {name.replace("__", "."): t for name, t in texts.items()}}


RABBIT = "## Initial login\ndefault_user = ada\ndefault_pass = chosen-by-hand\nssl_options.password = other\n"
GRAFANA = "[database]\nuser = db\npassword = other\n[security]\nadmin_user = ada ; comment\nadmin_password = 'a#b'\n"


@pytest.mark.parametrize(
    ("file", "text", "user", "password"),
    [
        ("rabbitmq__conf", RABBIT, "default_user", "default_pass"),
        ("grafana__ini", GRAFANA, "security.admin_user", "security.admin_password"),
        ("app__properties", "admin.username: ada\nadmin.password: x", "admin.username", "admin.password"),
        ("__env", 'export ADMIN_USER="ada"\nexport ADMIN_PASSWORD="x y"', "ADMIN_USER", "ADMIN_PASSWORD"),
    ],
)
def test_a_login_in_a_configuration_file(file: str, text: str, user: str, password: str):
    place = {"config_map": "w", "key": file.replace("__", ".")}
    found = find_access([service("w", ("amqp", 5672)), files("ConfigMap", **{file: text})])
    assert found.login == {"username": {**place, "entry": user}, "password": {**place, "entry": password}}
    assert "chosen-by-hand" not in str(found)
    hidden = files("Secret", **{file: b64encode(text.encode()).decode()})
    assert find_access([hidden]).login["password"] == {"secret": "w", "key": place["key"], "entry": password}


def test_a_secret_counts_before_a_configuration_file():
    found = find_access([files("ConfigMap", rabbitmq__conf=RABBIT), secret("w", "password")])
    assert found.login["password"] == {"secret": "w", "key": "password"}


@pytest.mark.parametrize(
    "objects",
    [
        [],
        [
            files(
                "ConfigMap", a__conf="default_pass = ${PASSWORD}\nadmin_password =\n# password = x\npassword = {{ x }}"
            )
        ],
        [files("ConfigMap", a__ini="[smtp]\npassword = x\n[database]\npassword = x\n", start__sh="password=x")],
        [service("w", ("grpc", 50051))],
        [{**secret("t", "password"), "type": "kubernetes.io/basic-auth"}],
        [secret("w", "token", "tls-keystore-password", "erlang-cookie")],
        [workload(SMTP_PASSWORD=("mail", "password"), SMTP_USER="ada")],
    ],
)
def test_no_type_or_login_is_guessed_without_evidence(objects: list[Object]):
    found = find_access(objects)
    assert (found.type, found.login) == ("", {})
