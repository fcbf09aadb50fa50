"""Every engine repeats its probe in one container, which a failure neither restarts nor makes unready."""

import subprocess

import pytest

from anywhere.kubernetes.health.repeated_probe import is_repeated_probe_failure
from services.core.rules.observing import probes
from tests.charts.chart import NEVER, pod_specs
from tests.cluster.catalogue import ENGINES


def probing(objects: list[dict]) -> list[dict]:
    found = (one for _, pod in pod_specs(objects) for one in pod["containers"])
    return [one for one in found if one.get("livenessProbe", {}).get("failureThreshold") == NEVER]


def as_run(container: dict) -> list[str]:
    """Return the command as the kubelet runs it."""
    return [word.replace("$$", "$") for word in container["livenessProbe"]["exec"]["command"]]


@pytest.mark.parametrize("engine", ENGINES)
def test_an_engine_repeats_the_probe_that_the_portal_runs(packed, write_values, engine):
    chart = packed(engine)
    for objects in chart.rendered.values():
        (container,) = probing(objects)
        assert "readinessProbe" not in container and "startupProbe" not in container
    (container,) = probing(chart.defaults)
    if engine != "kafka":  # its probe starts four JVMs
        assert as_run(container)[4:] == probes.command_of(chart.package["probe"][-1], "shop", "apps", chart.values)
    assert probing(chart.render(write_values({"clientProbe": {"enabled": False}}))) == []


@pytest.mark.parametrize(("servers", "expected"), [("", None), ("2", "250m")])
def test_the_sidecar_has_a_cpu_limit_if_the_server_has_one(packed, write_values, servers, expected):
    (container,) = probing(packed("valkey").render(write_values({"resources": {"cpuLimit": servers}})))
    assert container["resources"]["limits"].get("cpu") == expected


@pytest.mark.parametrize(
    ("pod", "code", "is_reported"),
    [
        ("shop-0", 0, False),
        ("shop-0", 1, True),
        ("shop-0", 75, True),
        ("shop-0", 77, False),
        ("shop-0", 124, True),
        ("shop-1", 1, False),
        ("shop-10", 1, False),
        ("shop-5d4f8b7c9-x2x42", 1, True),
    ],
)
def test_the_first_pod_reports_a_failure_without_the_servers_words(packed, tmp_path, pod, code, is_reported):
    (container,) = probing(packed("valkey").defaults)
    shell, flag, script, name = as_run(container)[:4]
    script = f"HOSTNAME={pod}\n" + script.replace(">/tmp/", f">{tmp_path}/")
    command = [shell, flag, script, name, "sh", "-c", f"echo secret; echo secret >&2; exit {code}"]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=30, check=False)
    event = {"reason": "Unhealthy", "message": f"Liveness probe failed: {ran.stdout}{ran.stderr}"}
    assert (ran.returncode != 0, is_repeated_probe_failure(event)) == (is_reported, is_reported)
    assert "secret" not in event["message"]
