"""An idle web app scales to zero and wakes for a request. Helm alone installs it: there is no portal."""

import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection

import pytest
from kubernetes import client

from services.core.rules.procedures import suspension
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.webapp_client import address, ask, replicas, send, traffic, version, wait_until_asleep

pytestmark = [pytest.mark.cluster, pytest.mark.release("hosting"), pytest.mark.images("haproxy")]
SLEEPY = {
    "sleep": {"enabled": True, "idleSeconds": 1, "ignorePaths": ["/up"]},
    "router": {"replicas": 2, "queue": 50, "waitSeconds": 20},
    "autoscaling": {"enabled": True, "maximum": 1},
}


@pytest.fixture(scope="module")
def app(release: Callable[[str, str], Release]) -> Release:
    """Return an app with two routers and an autoscaler."""
    made = release("sleepy", "webapp")
    made.bring_up(version("one", SLEEPY), seconds=120)
    eventually(lambda: ask(address(made)) == "one", "the node port is open", 60)
    return made


def router(app: Release) -> tuple[str, int]:
    """Return the address of one router."""
    return app.staying("router")[0].status.pod_ip, 8080


def test_all_requests_of_five_wake_ups_are_answered(app: Release) -> None:
    answers, where = Counter[str](), address(app)
    with ThreadPoolExecutor(50) as pool:
        for _ in range(5):
            wait_until_asleep(app)
            answers.update(pool.map(ask, [where] * 50))
    assert answers == {"one": 250}


def test_only_requests_keep_it_awake_whichever_router_has_them(app: Release) -> None:
    with closing(HTTPConnection(*router(app), timeout=60)) as connection:
        assert send(connection) == "one"
        with traffic(router(app), keep_alive=True):
            pod = send(connection, "/HOSTNAME")
            time.sleep(4)
        assert send(connection, "/4") == "one"
        assert send(connection, "/HOSTNAME") == pod
        wait_until_asleep(app)
        assert send(connection, "/up") == ""
        time.sleep(2)
        assert replicas(app) == 0
        assert send(connection) == "one"


def test_a_suspended_app_stays_down_and_the_queue_is_bounded(app: Release) -> None:
    wait_until_asleep(app)
    apps, where = client.AppsV1Api(app.api.api_client), router(app)

    def patch(rule: Callable) -> None:
        live = apps.api_client.sanitize_for_serialization(apps.read_namespaced_deployment(app.name, app.namespace))
        apps.patch_namespaced_deployment(app.name, app.namespace, rule(live))

    patch(suspension.stop_patch)
    assert (ask(where), replicas(app)) == ("503", 0)
    with ThreadPoolExecutor(60) as pool:
        requests = [pool.submit(ask, where) for _ in range(60)]
        eventually(lambda: sum(one.done() for one in requests) >= 10, "those beyond the queue are refused")
        patch(suspension.start_patch)
    assert Counter(one.result() for one in requests) == {"one": 50, "503": 10}


def test_a_broken_version_that_is_deployed_during_sleep_leaves_the_old_one_serving(app: Release) -> None:
    wait_until_asleep(app)
    assert app.apply(version("broken", SLEEPY)).returncode == 0
    time.sleep(6)  # much longer than it may be idle
    assert ask(address(app)) == "one"
    app.bring_up(version("two", SLEEPY), seconds=120)
    wait_until_asleep(app)
    assert ask(address(app)) == "two"


def test_the_number_of_replicas_is_followed_and_sleep_can_be_turned_off(app: Release) -> None:
    fixed = {"autoscaling": {"enabled": False}, "sleep": {"idleSeconds": 600}}
    for number in (2, 1):
        assert app.apply(version("two", SLEEPY, fixed, {"replicas": number})).returncode == 0
        eventually(lambda number=number: replicas(app) == number, f"{number} replicas", 30)
    app.wait_for_all()
    with traffic(address(app), keep_alive=False) as answers:
        assert app.apply(version("broken")).returncode == 0
        eventually(lambda: not app.pods("router"), "the routers are gone", 60)
    assert answers.keys() == {"two"}
