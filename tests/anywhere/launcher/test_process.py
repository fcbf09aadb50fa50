"""The processes as containers run them, and docker-compose.yml that runs them."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from anywhere.launcher.paths import ROOT, Home
from anywhere.launcher.process import command_of, main, make_key_files
from tests.support.compose import compose_services

COMPOSE: dict[str, Any] = yaml.safe_load((ROOT / "docker-compose.yml").read_text())
OURS = {
    name: service
    for name, service in COMPOSE["services"].items()
    if "ANYWHERE_WEB_URL" in service.get("environment", {})
}


@pytest.mark.parametrize("name", ["web", "events", "gate", "worker", "beat", "watcher", "practice"])
def test_each_process_has_a_command(name: str) -> None:
    assert command_of([name], {}) is not None


@pytest.mark.parametrize("arguments", [[], ["wep"], ["web", "events"], ["prepare", "--key"]])
def test_an_unknown_process_is_refused_with_the_names(arguments: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert main(arguments) == 2
    assert "web|events|worker" in capsys.readouterr().err


def test_in_a_container_the_servers_listen_for_others() -> None:
    for name in ("web", "events"):
        command = command_of([name], {}) or []
        assert command[command.index("--host") + 1] == "0.0.0.0"
        assert command[command.index("--port") + 1] == "8000"


def test_keys_are_made_once_as_private_files(tmp_path: Path) -> None:
    home = Home.of(tmp_path)
    make_key_files(home)
    files = sorted((tmp_path / "keys").iterdir())
    before = [file.read_text() for file in files]
    make_key_files(home)
    assert [file.read_text() for file in files] == before
    assert [file.name for file in files] == ["field-keys", "secret-key"]
    assert all(file.stat().st_mode & 0o077 == 0 for file in files)


def test_compose_runs_every_process_and_what_they_need() -> None:
    assert set(COMPOSE["services"]) == set(OURS) | {"postgres", "valkey", "k3s"}
    assert set(OURS) == {"prepare", "web", "events", "gate", "worker", "beat", "watcher", "practice", "connect-k3s"}
    for name, service in OURS.items():
        assert service["command"][0] == name
        assert command_of(service["command"], {}) is not None


def test_compose_opens_its_ports_on_the_loopback_interface_alone() -> None:
    published = [port for service in compose_services().values() for port in service.get("ports", [])]
    assert published == ["127.0.0.1:8000:8000", "127.0.0.1:8002:8000", "127.0.0.1:80:80"]


def test_compose_opens_the_gate_alone_to_agents_of_other_machines() -> None:
    services = compose_services(ANYWHERE_GATE_HOST="0.0.0.0", ANYWHERE_GATE_URL="http://desk.example:8002")
    assert {services[name]["environment"]["ANYWHERE_GATE_URL"] for name in OURS} == {"http://desk.example:8002"}
    assert services["gate"]["ports"] == ["0.0.0.0:8002:8000"]
    assert services["events"]["ports"] == ["127.0.0.1:8000:8000"]


def test_compose_moves_the_addresses_of_the_gate_with_its_port() -> None:
    gate = compose_services(ANYWHERE_GATE_PORT="9002")["gate"]
    assert gate["ports"] == ["127.0.0.1:9002:8000"]
    assert gate["environment"]["ANYWHERE_GATE_URL"] == "http://127.0.0.1:9002"
    assert gate["environment"]["ANYWHERE_PAGES_URL"] == "http://apps.localhost:9002"


def test_compose_gives_the_proxy_to_each_of_our_processes() -> None:
    services = compose_services(HTTPS_PROXY="http://a:3128", http_proxy="http://b:3128", NO_PROXY=".corp")
    for name in OURS:
        given = [services[name]["environment"][key] for key in ("HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY")]
        assert given == ["http://a:3128", "http://b:3128", ".corp"]


def test_compose_builds_the_image_once_and_never_pulls_it() -> None:
    ours = [compose_services()[name] for name in OURS]
    assert {(one["image"], one["pull_policy"]) for one in ours} == {("localhost/anywhere:compose", "never")}
    assert [name for name, one in OURS.items() if "build" in one] == ["prepare"]


def test_no_command_of_compose_requires_a_variable() -> None:
    assert not re.search(r"\$\{\w+:?\?", (ROOT / "docker-compose.yml").read_text())


def test_compose_gives_our_processes_no_privileges() -> None:
    for service in OURS.values():
        assert service["read_only"] is True and service["cap_drop"] == ["ALL"]
        assert not service.get("privileged")


def test_compose_starts_the_processes_after_the_database_is_up_to_date() -> None:
    for name in set(OURS) - {"prepare"}:
        assert OURS[name]["depends_on"]["prepare"] == {"condition": "service_completed_successfully"}


def test_compose_connects_k3s_by_the_file_that_it_writes_and_a_name_in_its_certificate() -> None:
    k3s, connect = COMPOSE["services"]["k3s"], OURS["connect-k3s"]
    *_, file, host = command_of(connect["command"], {}) or []
    assert file == k3s["environment"]["K3S_KUBECONFIG_OUTPUT"]
    assert k3s["command"] == ["server", "--tls-san", host] and COMPOSE["services"][host] is k3s
    assert connect["profiles"] == k3s["profiles"] and connect["depends_on"]["k3s"] == {"condition": "service_healthy"}
    readers = [name for name, one in OURS.items() if f"kubeconfig:{Path(file).parent}" in str(one["volumes"])]
    assert readers == ["connect-k3s"]


def test_a_recreated_k3s_is_the_same_node() -> None:
    k3s = COMPOSE["services"]["k3s"]
    assert k3s["hostname"]
    assert {"/etc/rancher/node", "/var/lib/rancher/k3s"} <= {mount.split(":")[1] for mount in k3s["volumes"]}


def test_every_volume_of_compose_is_declared() -> None:
    named = {mount.split(":")[0] for service in COMPOSE["services"].values() for mount in service.get("volumes", [])}
    assert named == set(COMPOSE["volumes"])
