"""An API server outage during an install: the install succeeds, the status is accurate, other work continues.

They need $ANYWHERE_CLUSTER_TOOL, the command that switches the API server off and on.
"""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from tests.cluster.path.chaos import Api, assert_nothing_left, assert_one_release
from tests.support.command_line import CommandLine
from tests.support.portal import Portal
from tests.support.power import off
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("recovery"), pytest.mark.alone]
SHOWN_WITHIN = 30.0
Kubectl = Callable[..., str]


@pytest.fixture
def practice(aw: CommandLine) -> Iterator[str]:
    """Return the name of a practice cluster."""
    name = f"practice-{secrets.token_hex(2)}"
    aw.json("clusters", "add", name, "--practice")
    yield name
    aw.run("clusters", "remove", name, "--forget")


def reachability(api: Api) -> dict[str, Any]:
    """Return the reachability that the portal reports for the real cluster."""
    clusters = api.call("GET", "organizations/home/clusters/?q=real")["results"]
    found: dict[str, Any] = next(c for c in clusters if c["name"] == "real")["reachability"]
    return found


def install_on(api: Api, cluster: str) -> float:
    """Return the seconds from the request of an install to its end."""
    begun = time.monotonic()
    operation = api.install("valkey", f"p-{secrets.token_hex(3)}", cluster, plan="small")
    assert api.ended(operation["id"], 60)["state"] == "succeeded"
    return time.monotonic() - begun


def outlast(portal: Portal, kubeconfig: str, name: str, practice: str, *, begins: float, lasts: float) -> None:
    """Switch the API server off for a while during an install, and assert that the portal recovers."""
    api = Api(portal)
    usual = install_on(api, practice)
    operation = api.install("valkey", name, plan="small")
    time.sleep(begins)
    with off("api"):
        gone = time.monotonic()
        beside = install_on(api, practice)
        wait_for(lambda: reachability(api)["reachable"] is False, "it is shown unreachable", SHOWN_WITHIN)
        shown = time.monotonic() - gone
        time.sleep(max(0.0, lasts - (time.monotonic() - gone)))
    back = time.monotonic()
    ended = api.ended(operation["id"], 180)
    took = time.monotonic() - back
    print(f"off {begins:.1f} s in, for {lasts:.0f} s: shown after {shown:.1f} s, ended {took:.1f} s after it was back, "
          f"attempt {ended['attempt']}; elsewhere {beside:.1f} s, usually {usual:.1f} s")  # fmt: skip
    assert shown <= SHOWN_WITHIN
    assert beside <= usual * 1.5 + 3, "an install elsewhere waits for nobody"
    assert ended["state"] == "succeeded", ended["error"]
    wait_for(lambda: reachability(api)["reachable"] is True, "it is shown reachable again", 30)
    wait_for(lambda: api.service(name)["health"]["verdict"] == "healthy", "it is seen healthy", 60)
    assert_one_release(kubeconfig, name)
    assert_nothing_left(portal, api, kubeconfig, [name])


def test_an_install_outlasts_a_minute_without_the_api_server(
    portal: Portal, aw: CommandLine, kubeconfig: str, practice: str, name: str
) -> None:
    outlast(portal, kubeconfig, name, practice, begins=1.5, lasts=60)


def test_health_is_unknown_while_the_cluster_is_unreachable_and_recovers_afterwards(
    portal: Portal, aw: CommandLine, kubeconfig: str, name: str
) -> None:
    api = Api(portal)
    operation = api.install("valkey", name, plan="small")
    assert api.ended(operation["id"], 120)["state"] == "succeeded"
    wait_for(lambda: api.service(name)["health"]["verdict"] == "healthy", "it is seen healthy", 60)
    with off("api"):
        wait_for(lambda: api.service(name)["health"]["verdict"] == "unknown", "it is shown unknown", SHOWN_WITHIN)
        assert api.service(name)["health"]["reason"]
        asked = api.call(
            "POST", f"services/{api.service(name)['id']}/uninstall/", {"delete_data": True, "confirm": name}
        )
        time.sleep(3)
        waiting = api.operation(asked["id"])
        assert waiting["state"] in ("running", "verifying"), "asked for, not failed"
    assert api.ended(asked["id"], 120)["state"] == "succeeded"
