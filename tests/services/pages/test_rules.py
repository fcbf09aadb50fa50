"""Which web pages a service has."""

from __future__ import annotations

from typing import Any

import pytest

from services.pages.rules.pages import SignIn, pages


def point(name: str, port: int, protocol: str = "tcp", service: str = "web", scope: str = "inside") -> dict[str, Any]:
    return {"name": name, "port": port, "protocol": protocol, "service": service, "scope": scope}


POINTS = [point("notebook", 8888, "http"), point("metrics", 9090, "http"), point("notebook", 443, scope="outside")]
LAB = {"name": "lab", "title": "JupyterLab", "endpoint": "notebook", "path": "/lab"}


def test_a_package_names_its_pages_where_their_endpoints_are_there():
    below = {**LAB, "path": "{values.ingress.path}/lab", "showIf": {"path": "ingress.enabled", "equals": True}}
    at_root = {**LAB, "showIf": {"path": "ingress.enabled", "equals": False}}
    definition = {"pages": [at_root, below, {**LAB, "name": "history", "endpoint": "history"}]}
    for enabled, path in ((False, "/lab"), (True, "/notes/lab")):
        [page] = pages(definition, {"ingress": {"enabled": enabled, "path": "/notes/"}}, POINTS)
        assert (page.name, page.service, page.port, page.path, page.is_found) == ("lab", "web", 8888, path, False)
    assert pages({"pages": []}, {}, POINTS) == []


@pytest.mark.parametrize(
    ("name", "port", "protocol", "has_page"),
    [
        ("http", 9000, "tcp", True), ("main", 80, "tcp", True), ("web-ui", 7000, "tcp", True), ("x", 1, "http", True),
        ("postgresql", 5432, "tcp", False), ("http-metrics", 8080, "tcp", False), ("https", 443, "tcp", False),
        ("webhook", 9443, "tcp", False), ("http", 80, "udp", False),
    ],
)  # fmt: skip
def test_without_declared_pages_each_http_port_gets_one(name, port, protocol, has_page):
    assert [(page.port, page.is_found) for page in pages({}, {}, [point(name, port, protocol)])] == (
        [(port, True)] if has_page else []
    )


def test_pages_found_on_several_services_are_told_apart():
    found = pages({}, {}, [point("http", 80), point("http", 80, service="web-admin")])
    assert [(page.name, page.title) for page in found] == [
        ("web-80", "web, port 80"), ("web-admin-80", "web-admin, port 80"),
    ]  # fmt: skip


def test_a_credential_is_filled_in_only_when_it_is_there():
    sign_in = SignIn("token {token}", header="Authorization")
    assert sign_in.filled({"token": "a{b}"}) == "token a{b}"
    assert sign_in.filled({"password": "x"}) == ""
