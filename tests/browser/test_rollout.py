"""Rollouts on a whole portal: a bad version stops by itself, and a good one reaches 20 practice services."""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Iterator
from typing import Any

import pytest

from tests.browser.conftest import Api
from tests.browser.publishing import publish
from tests.support.portal import Portal, running_portal
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("providers")

SERVICES = 20


@pytest.fixture(scope="module")
def portal() -> Iterator[Portal]:
    """Return a dedicated portal, because its worker gets killed."""
    with running_portal() as started:
        yield started


@pytest.fixture(scope="module")
def api(portal: Portal) -> Iterator[Api]:
    """Return the API, signed in."""
    with portal.client() as client:
        yield Api(client)


def services(api: Api) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = api.call("GET", "organizations/acme/services/?limit=100")["results"]
    return found


def start(api: Api, version: str, *stages: int) -> str:
    body = {"package": "shop", "version": version, "stages": stages, "watch_minutes": 1}
    started: str = api.call("POST", "providers/acme/rollouts/", body)["id"]
    return started


def changes(api: Api) -> list[dict[str, Any]]:
    """Return every change of a service that was ever requested."""
    found = api.call("GET", "organizations/acme/operations/?limit=200")["results"]
    return [one for one in found if one["kind"] == "change"]


def test_a_bad_version_stops_and_a_good_one_reaches_all(portal: Portal, api: Api) -> None:
    acme = api.organization("acme")  # only a provider's own practice services count
    api.call("POST", "providers/", {"organization": acme, "slug": "acme", "name": "Acme"})
    publish(api, "1.0.0", "nginx:1", hold=False)
    cluster = api.practice(acme, "try")
    installs = [api.install(acme, "shop", f"shop-{number}", cluster, "default") for number in range(SERVICES)]
    for install in installs:
        assert api.finished(install, 300)["state"] == "succeeded"
    wait_for(lambda: all(s["health"]["verdict"] == "healthy" for s in services(api)), "20 healthy services", 120)
    for service in services(api):
        assert service["update"] is None
        api.call("POST", f"services/{service['id']}/updates/", {"automatic": True})

    publish(api, "2.0.0", "nginx:crash")
    bad = start(api, "2.0.0", 100)
    wait_for(lambda: changes(api), "the first upgrade", 60)
    for pid in portal.find(r"celery.* worker"):
        os.kill(pid, signal.SIGKILL)
    ended = wait_for(lambda: (r := api.call("GET", f"rollouts/{bad}/"))["ended_at"] and r, "the stop", 500)
    assert (ended["state"], ended["stop_reason"]) == ("stopped", "failures")
    assert ended["services"]["failed"] == 3
    assert "shop-" not in str(ended)
    wait_for(lambda: {s["version"] for s in services(api)} == {"1.0.0"}, "the way back", 120)
    wait_for(lambda: all(s["health"]["verdict"] == "healthy" for s in services(api)), "20 healthy services", 180)
    assert len(changes(api)) == 3
    assert [s["update"] for s in services(api)] == [None] * SERVICES
    alerts = f"organizations/{acme}/alerts/"
    wait_for(lambda: "rollout.stopped" in [a["code"] for a in api.call("GET", alerts)["results"]], "the alert", 240)

    publish(api, "2.0.1", "nginx:2")
    body = {"package": "shop", "version": "2.0.1", "stages": [25, 100], "watch_minutes": 1, "max_failures": 20}
    good = api.call("POST", "providers/acme/rollouts/", body)["id"]
    begun = time.monotonic()
    ended = wait_for(lambda: (r := api.call("GET", f"rollouts/{good}/"))["ended_at"] and r, "the end", 500)
    assert (ended["state"], ended["services"]["works"]) == ("done", SERVICES), ended
    assert time.monotonic() - begun > 100  # two stages of a minute each
    assert {s["version"] for s in services(api)} == {"2.0.1"}
