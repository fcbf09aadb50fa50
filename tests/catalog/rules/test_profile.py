"""A profile becomes the keys of any package, and what the package writes wins."""

import pytest

from catalog.rules.archive import ChartFiles
from catalog.rules.faults import ArchiveRefused
from catalog.rules.profile import expanded

FILES = {
    "Chart.yaml": b"name: queue",
    "values.yaml": b"replicas: 1\nlogins: {}\nresources: {cpu: 250m, memory: 1Gi}\npersistence: {size: 5Gi}",
    "files/verbs.sh": b"true",
    "plans/large.yaml": b"replicas: 5\nresources: {cpu: '1'}",
    "plans/standard.yaml": b"# Survives a loss.\nreplicas: 3",
    "plans/small.yaml": b"{}",
}


def of(files=FILES, **written):
    return expanded({"profile": "server", **written}, ChartFiles("queue", files))


def test_a_package_without_a_profile_is_left_alone():
    assert expanded({"title": "Queue"}, ChartFiles("queue", FILES)) == {"title": "Queue"}


def test_it_promises_only_what_its_verbs_do():
    capabilities = {"probe", "users", "volumeBackups", "conformance"}
    assert not of().keys() & {*capabilities, "profile", "server"}
    assert of(server={"verbs": ["probe", "declare", "export", "import", "write", "read"]}).keys() >= capabilities


def test_own_keys_win_and_lists_are_added_to():
    guard = {"path": "persistence.size", "rule": "no-decrease", "reason": "Mine.", "way": "Mine."}
    cost = {"unit": "cpu", "path": "proxy.cpu"}
    made = of(credentials=["token"], guards=[guard], costs=[cost], conformance={"backedUp": False},
              server={"verbs": ["write", "read"]})  # fmt: skip
    assert (made["credentials"], made["guards"]) == (["token"], [guard])
    assert [one["path"] for one in made["costs"]] == [
        "resources.cpu", "resources.memory", "persistence.size", "proxy.cpu",
    ]  # fmt: skip
    assert (made["conformance"]["plan"], made["conformance"]["backedUp"]) == ("standard", False)


def test_plans_are_in_order_of_size_and_say_it():
    assert [(plan["summary"], plan.get("recommended")) for plan in of()["plans"]] == [
        ("One server: 0.25 cores, 1 GiB of memory, 5 GiB of disk.", True),
        ("Three servers, each 0.25 cores, 1 GiB of memory, 5 GiB of disk. Survives a loss.", None),
        ("5 servers, each 1 core, 1 GiB of memory, 5 GiB of disk.", None),
    ]


@pytest.mark.parametrize(
    "written",
    [
        {"profile": "app"},
        {"server": {"verbs": ["dance"]}},
        {"server": {"verbs": ["export"]}},
        {"server": {"shel": "sh"}},
        {"server": None},
        {"guards": "none"},
        {"guards": [{"path": ["a"]}]},
        {"server": {"verbs": ["probe"]}, "files": {"Chart.yaml": b"name: queue"}},
    ],
)
def test_wrong_options_are_refused(written):
    with pytest.raises(ArchiveRefused) as refused:
        of(**written)
    assert refused.value.code == "package.invalid"
