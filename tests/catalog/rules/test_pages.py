"""Tests of the web pages that a package declares."""

from __future__ import annotations

import pytest

from catalog.charts.reading import package_schema
from catalog.rules import validation
from catalog.rules.pages import problems

ENDPOINTS = [
    {"name": "notebook", "service": "{fullname}", "port": 8888, "scope": "inside", "protocol": "http"},
    {"name": "sql", "service": "{fullname}", "port": 5432, "scope": "inside", "protocol": "tcp"},
]
REST = {"endpoints": ENDPOINTS, "binding": {"secret": "{fullname}-binding"}, "credentials": ["token"]}
LAB = {"name": "lab", "title": "JupyterLab", "endpoint": "notebook"}
TOKEN = {"header": "Authorization", "value": "token {token}"}


@pytest.mark.parametrize(
    ("pages", "wrong"),
    [
        ([{**LAB, "path": "/lab", "signIn": TOKEN}], ""),
        ([{**LAB, "kind": "s3"}], "access-key-id"),
        ([{**LAB, "kind": "s3", "path": "/lab"}], "signIn"),
        ([LAB, LAB], "twice"),
        ([{**LAB, "endpoint": "sql"}], "sql"),
        ([{**LAB, "endpoint": "gone"}], "gone"),
        ([{**LAB, "signIn": {**TOKEN, "value": "{password}"}}], "password"),
        ([{**LAB, "signIn": {**TOKEN, "header": "Host"}}], "Host"),
    ],
)
def test_pages_fit_the_rest_of_the_package(pages, wrong):
    found = " ".join(problems({**REST, "pages": pages}))
    assert wrong in found and bool(wrong) == bool(found)


@pytest.mark.parametrize(
    ("page", "is_right"),
    [
        ({"path": "/lab?x=1"}, True), ({"path": "{values.ingress.path}/lab"}, True), ({"path": "lab"}, False),
        ({"path": "https://x.example"}, False), ({"signIn": TOKEN}, True), ({"signIn": {"value": "x"}}, False),
        ({"signIn": {**TOKEN, "cookie": "c"}}, False), ({"signIn": {**TOKEN, "header": "A: b"}}, False),
    ],
)  # fmt: skip
def test_the_shape_of_a_page(page, is_right):
    found = validation.problems(package_schema(), {"pages": [{**LAB, **page}]})
    assert any(problem.path.startswith("pages") for problem in found) != is_right
