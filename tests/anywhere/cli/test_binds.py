"""Tests of binding with the CLI: a service is chosen by name, in any namespace of the cluster."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("commands")


@pytest.fixture(scope="module", autouse=True)
def stores(aw: CommandLine) -> None:
    """Install the object store `store` in two namespaces."""
    for namespace in ("shop-files", "old-files"):
        aw.json("install", "object-store", "store", "--cluster", "try", "--namespace", namespace, "--wait")


def bound_to(aw: CommandLine, name: str) -> Any:
    service = aw.json("services", "show", name)
    return [one["name"] for one in service["bound_to"]]


def test_a_service_is_bound_to_one_of_another_namespace_by_its_name(aw: CommandLine):
    offered = aw.json("services", "bindable", "--cluster", "try")
    assert {(s["service"], s["namespace"], s["type"]) for s in offered} == {
        ("store", "shop-files", "s3"), ("store", "old-files", "s3"),
    }  # fmt: skip
    install = ("install", "postgresql", "orders", "--cluster", "try", "--set", "backup.enabled=true")
    refused = aw.json(*install, "--bind", "store", code=2)["error"]
    assert "old-files/store, shop-files/store" in refused["detail"]
    assert "files" in aw.json(*install, "--bind", "files", code=3)["error"]["detail"]
    assert "objectStore" in aw.json(*install, "--bind", "tls=shop-files/store", code=2)["error"]["detail"]

    ended = aw.json(*install, "--bind", "shop-files/store", "--wait")
    assert ended["state"] == "succeeded", ended["error"]
    assert bound_to(aw, "orders") == ["store"]
    refused = aw.json("services", "uninstall", "store", "--namespace", "shop-files", code=4)["error"]
    assert refused["code"] == "service.others_are_bound" and "orders" in refused["detail"]

    ended = aw.json("services", "change", "orders", "--bind", "objectStore=old-files/store", "--wait")
    assert ended["state"] == "succeeded", ended["error"]
    aw.json("services", "uninstall", "store", "--namespace", "shop-files", "--wait")


def test_an_app_is_bound_by_a_user_that_owns_nothing(aw: CommandLine):
    aw.json("install", "postgresql", "bank", "--cluster", "try", "--wait")
    aw.json("users", "create", "bank", "front_desk", "--access", "granted")
    app = ("install", "webapp", "desk", "--cluster", "try", "--set", "image.repository=acme/desk,image.tag=v1")
    aw.json(*app, "--bind", "bank:front_desk", "--wait")
    users = {
        user["name"]: (user["access"], [app["name"] for app in user["used_by"]])
        for user in aw.json("users", "list", "bank")
    }
    assert users == {"app": ("owner", []), "front_desk": ("granted", ["desk"])}
