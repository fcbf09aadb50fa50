"""What charts do for clouds that the tests cannot reach: load balancers with certificates, GKE's GPUs and disks."""

import subprocess
from collections.abc import Callable

import pytest

from anywhere.kubernetes.objects import secret_entries, text_at
from services.backups.rules import jobs
from tests.charts.chart import Chart, of_kind, pod_specs

pytestmark = pytest.mark.ci

DOMAIN = "images.example.org"


@pytest.mark.parametrize(
    ("ingress", "pull_from", "is_domain"),
    [
        ({}, "auto", False),
        ({"gateway": "gateways/main"}, "auto", True),
        ({"className": "alb"}, "auto", True),
        ({"annotations": {"networking.gke.io/managed-certificates": "images"}}, "auto", True),
        ({}, "domain", True),
        ({"gateway": "gateways/main"}, "nodePort", False),
    ],
)
def test_nodes_pull_from_a_domain_that_has_a_certificate(
    packed: Callable[[str], Chart], write_values: Callable, ingress: dict, pull_from: str, is_domain: bool
) -> None:
    values = {"ingress": {"enabled": True, "host": DOMAIN, **ingress}, "pullFrom": pull_from}
    secrets = map(secret_entries, of_kind(packed("registry").render(write_values(values)), "Secret"))
    (host,) = (entries["pull-host"] for entries in secrets if "pull-host" in entries)
    assert host.partition(":")[0] == (DOMAIN if is_domain else "127.0.0.1")


def container(objects: list[dict], name: str) -> dict:
    """Return the first container of a name."""
    return next(one for _, pod in pod_specs(objects) for one in pod["containers"] if one["name"] == name)


def test_a_gpu_job_looks_for_the_driver_after_the_libraries_of_its_image(
    packed: Callable[[str], Chart], write_values: Callable
) -> None:
    values = {"gpu": {"count": 1}, "command": "echo $LD_LIBRARY_PATH"}
    command = [
        word.replace("$$", "$") for word in container(packed("job").render(write_values(values)), "worker")["command"]
    ]
    for env, expected in (({}, ""), ({"LD_LIBRARY_PATH": "/own"}, "/own:")):
        assert subprocess.check_output(command, env=env, text=True) == f"{expected}/usr/local/nvidia/lib64\n"


@pytest.mark.parametrize(
    ("package", "name", "values"),
    [
        ("job", "worker", {}),
        (
            "model-server",
            "kserve",
            {"models": [{"version": "1", "weight": 100, "claim": "a", "path": "1", "format": "mlflow"}]},
        ),
    ],
)
def test_disk_is_requested_only_when_it_is_set(
    packed: Callable[[str], Chart], write_values: Callable, package: str, name: str, values: dict
) -> None:
    for disk in ("", "10Gi"):
        size = container(packed(package).render(write_values(values | {"resources": {"disk": disk}})), name)[
            "resources"
        ]
        assert [size[side].get("ephemeral-storage", "") for side in ("requests", "limits")] == [disk, disk]


def test_with_selinux_the_pods_of_a_namespace_have_one_level_that_backups_take(
    packed: Callable[[str], Chart], write_values: Callable
) -> None:
    def levels(name: str, namespace: str, **settings: bool) -> set[str]:
        objects = packed(name).render(write_values({"global": settings}), more=["--namespace", namespace])
        identities = [jobs.identity_of({"spec": pod}, pod["containers"][0]) for _, pod in pod_specs(objects)]
        return {text_at(identity, "seLinuxOptions", "level") for identity in identities}

    (level,) = levels("valkey", "shop", seLinux=True) | levels("mariadb", "shop", seLinux=True)
    first, second = map(int, level.removeprefix("s0:c").split(",c"))
    assert first < second < 1024 and level not in levels("valkey", "other", seLinux=True)
    assert levels("valkey", "shop") == levels("valkey", "shop", seLinux=True, openshift=True) == {""}
