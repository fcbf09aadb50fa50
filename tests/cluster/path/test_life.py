"""Tests of a service from install to uninstall through each interface; a real client reads its data after each step."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import redis

from tests.cluster.path.chaos import Api
from tests.cluster.path.life_packages import CACHE, Foreign, Postgresql
from tests.cluster.path.life_ways import Browser, Command, Rest
from tests.support.browser import chromium, seat, sign_in
from tests.support.charts import write_chart
from tests.support.command_line import CommandLine
from tests.support.portal import Portal

pytestmark = [pytest.mark.cluster, pytest.mark.release("lifecycle")]
Kubectl = Callable[..., str]


@pytest.fixture
def way(request: Any, portal: Portal, aw: CommandLine, name: str) -> Iterator[Browser | Command]:
    """Return the interface of that name."""
    if request.param == "command":
        yield Command(aw, name)
        return
    with chromium() as browser, seat(browser, portal.address) as taken:
        sign_in(taken.open("/"))
        yield Browser(taken.page, name)
        assert taken.troubles == []


def publish_cache(package: Any) -> str:
    """Return the name of a new chart of CACHE."""
    return package(
        lambda folder, own: write_chart(folder, own, {"cache.yaml": CACHE}, "replicaCount: 1\nmemory: 16mb\n")
    )


@pytest.mark.parametrize(("way", "kind"), [("browser", Postgresql), ("command", Foreign)], indirect=["way"])
def test_data_lasts_from_install_to_uninstall(
    way, kind, package: Any, kubectl: Kubectl, forward: Any, name: str
) -> None:
    service, written = kind(name, kubectl, forward), set()
    chart = kind.package or publish_cache(package)

    def after(step: str) -> None:
        service.write(step)
        written.add(step)
        assert service.read(len(written)) == written

    way.install(chart, kind.plan, service.values())
    service.login = way.login()
    after("installed")
    first = service.setting()

    way.change(service.values(kind.changed))
    assert service.setting() == kind.changed != first
    after("changed")

    way.roll_back(1)
    assert service.setting() == first
    after("rolled back")

    way.uninstall(delete_data=False)
    assert kubectl("-n", name, "get", "statefulsets", "-o", "name") == ""
    way.install(chart, kind.plan, service.values())
    after("installed again")  # with the first login

    way.scale(kind.servers)
    assert kubectl("-n", name, "get", "statefulset", name, "-o", "jsonpath={.status.readyReplicas}") == str(
        kind.servers
    )
    after("scaled")

    way.uninstall(delete_data=True)
    assert kubectl("-n", name, "get", "pvc", "-o", "name") == ""


def test_two_organizations_share_a_namespace_without_touching_each_other(
    package: Any, aw: CommandLine, api: Api, kubeconfig: str, kubectl: Kubectl, forward: Any, name: str
) -> None:
    chart = publish_cache(package)
    aw.run("--org", "home", "catalog", "share", chart)
    ours, theirs = Command(aw, name), Rest(api, f"{name}-b", organization=name, cluster="theirs")

    def ask(service: Command | Rest, question: Callable[[redis.Redis], Any]) -> Any:
        with forward(name, service.name, 6379) as port:
            return question(redis.Redis(port=port))

    def reads(memory: int) -> None:
        assert ask(theirs, lambda client: client.get("step")) == b"theirs"
        assert int(ask(theirs, lambda client: client.config_get("maxmemory"))["maxmemory"]) == memory * 2**20
        assert ask(ours, lambda client: client.get("step")) == b"ours"

    ours.install(chart, "", {})
    assert ask(ours, lambda client: client.set("step", "ours"))
    api.call("POST", "organizations/", {"name": name, "slug": name})
    registration = {"name": "theirs", "kubeconfig": Path(kubeconfig).read_text()}
    cluster = theirs.run("POST", f"organizations/{name}/clusters/", registration)["subject"]["id"]
    theirs.install(chart, "", {}, namespace=name)
    assert ask(theirs, lambda client: client.set("step", "theirs"))
    reads(16)
    theirs.change({"memory": "20mb"})
    reads(20)
    theirs.scale(2)
    theirs.change({"memory": "24mb"})
    theirs.roll_back(3)
    reads(20)

    theirs.uninstall(delete_data=False)
    theirs.install(chart, "", {}, namespace=name)
    reads(16)
    theirs.uninstall(delete_data=True)
    assert kubectl("-n", name, "get", "pvc", "-o", "name").split() == [f"persistentvolumeclaim/data-{name}-0"]
    theirs.run("DELETE", f"clusters/{cluster}/", {})
    assert ask(ours, lambda client: client.get("step")) == b"ours"
    ours.uninstall(delete_data=True)


def test_a_database_is_restored_and_resumed_with_its_rows_and_password(
    aw: CommandLine, kubectl: Kubectl, forward: Any, name: str
) -> None:
    def run(verb: str, *options: str) -> None:
        assert aw.json("--org", "home", "services", verb, name, *options, "--wait", seconds=180)["state"] == "succeeded"

    way, service = Command(aw, name), Postgresql(name, kubectl, forward)
    way.install(service.package, service.plan, service.values(service.changed))
    service.login = way.login()
    service.write("installed")
    run("uninstall", "--delete-data-later", "--confirm", name)
    assert kubectl("-n", name, "get", "statefulsets", "-o", "name") == ""
    run("restore")
    assert (service.read(1), service.setting(), way.login()) == ({"installed"}, service.changed, service.login)
    run("suspend")
    unended = "--field-selector=status.phase!=Succeeded,status.phase!=Failed"  # an ended pod is listed for a moment
    assert kubectl("-n", name, "get", "pods", unended, "-o", "name") == ""
    run("resume")
    assert service.read(1) == {"installed"}
    run("uninstall")
    run("delete-data", "--confirm", name)
    assert kubectl("-n", name, "get", "pvc,secrets", "-o", "name") == ""
