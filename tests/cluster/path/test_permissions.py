"""If the portal may not create a chart's objects, the install waits for permissions and resumes automatically."""

from __future__ import annotations

import secrets
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import yaml

from tests.cluster.path import foreign
from tests.cluster.path.chaos import Api
from tests.cluster.path.commands import publish
from tests.support.command_line import CommandLine
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("lifecycle")]
GADGET = """\
apiVersion: NAME.example.com/v1
kind: Gadget
metadata: {name: "{{ .Release.Name }}"}
"""


@pytest.fixture
def chart(kubectl: Callable[..., str], api: Api, tmp_path: Path) -> Iterator[str]:
    """Return a package with an object of a kind that the cluster knows but the portal's account may not use."""
    name = f"rbac-{secrets.token_hex(2)}"
    kubectl("apply", "-f", "-", stdin=foreign.CRD.replace("NAME", name))
    folder = tmp_path / name
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text(f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n")
    (folder / "values.yaml").write_text("{}\n")
    foreign.add(folder, {"templates/gadget.yaml": GADGET}, name)
    publish(api, foreign.package(folder))
    yield name
    kubectl("delete", "crd", f"gadgets.{name}.example.com", "--ignore-not-found", check=False)


def test_an_install_waits_for_permissions_and_goes_on_once_they_are_granted(
    chart: str, aw: CommandLine, api: Api, kubectl: Callable[..., str], name: str
) -> None:
    operation = aw.json("install", chart, name, "--cluster", "real")
    address = f"operations/{operation['id']}/"
    manifest = str(wait_for(lambda: api.call("GET", address)["steps"][0]["manifest"], seconds=60))
    assert api.call("GET", address)["state"] == "running"
    assert {"ClusterRole", "ClusterRoleBinding"} == {one["kind"] for one in yaml.safe_load_all(manifest)}
    try:
        kubectl("apply", "-f", "-", stdin=manifest)
        granted = time.monotonic()
        ended = api.ended(operation["id"], 120)
        assert ended["state"] == "succeeded", ended["error"]
        assert time.monotonic() - granted < 60
        assert kubectl("-n", name, "get", f"gadgets.{chart}.example.com", "-o", "name").strip().endswith(f"/{name}")
    finally:
        kubectl("delete", "-f", "-", stdin=manifest, check=False)


def test_the_command_hands_the_manifest_to_kubectl_and_goes_on(
    chart: str, aw: CommandLine, kubectl: Callable[..., str], name: str
) -> None:
    command = [*aw.program, "install", chart, name, "--cluster", "real", "--wait"]
    with subprocess.Popen(command, env=aw.env, stdout=subprocess.PIPE, text=True) as install:
        assert install.stdout is not None
        manifest = install.stdout.read()  # it ends before the install does
        try:
            assert install.poll() is None
            kubectl("apply", "-f", "-", stdin=manifest)
            assert install.wait(120) == 0
        finally:
            kubectl("delete", "-f", "-", stdin=manifest, check=False)
