"""A service on two real clusters: a change that turns unhealthy on the second is rolled back there, then undone."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.cluster.path.foreign import SHELL
from tests.cluster.path.second_cluster import Kubectl
from tests.support.charts import deployment, write_chart
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("moves"), pytest.mark.alone]
# With `broken` equal to its `site`, the pod becomes ready and crashes a little later, and from then on at once.
SCRIPT = (
    "[ $0 != {{ .Values.broken }} ] && exec sleep 3600; [ -e /state/ran ] || { touch /state/ran; sleep 8; }; exit 1"
)


def site(folder: Path, name: str) -> Path:
    container = {
        "image": SHELL,
        "command": ["sh", "-c", SCRIPT, "{{ .Values.site }}"],
        "volumeMounts": [{"name": "state", "mountPath": "/state"}],
    }
    template = deployment(container, terminationGracePeriodSeconds=1, volumes=[{"name": "state", "emptyDir": {}}])
    return write_chart(folder, name, {"deployment.yaml": template}, "site: east\nbroken: nowhere\n")


def test_a_change_that_turns_unhealthy_on_the_second_cluster_is_rolled_back_there_and_undone_on_the_first(
    aw: CommandLine,
    kubectl: Kubectl,
    second: Kubectl,
    name: str,
    package: Callable[..., str],
) -> None:
    def has_change() -> list[bool]:
        return ["!= west" in run("-n", name, "get", "deployment", name, "-o", "json") for run in (kubectl, second)]

    aw.run("install", f"others/{package(site)}", name, "--cluster", "real", "--wait")
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy")
    aw.run("copies", "add", name, "--cluster", "second", "--wait")
    aw.run("services", "change", name, "--cluster", "second", "--set", "site=west", "--wait")

    stopped = aw.json("copies", "change", name, "--set", "broken=west", "--watch", "15", "--wait", code=None)
    assert [step["state"] for step in stopped["steps"]] == ["done", "done", "done", "failed", "done"], stopped
    assert (stopped["error"]["code"], has_change()) == ("copies.unhealthy", [True, False])

    aw.run("copies", "undo", name, "--wait")
    assert has_change() == [False, False]
    copies = aw.json("copies", "list", name)["results"]
    assert [[one["path"] for one in copy["differences"]] for copy in copies] == [[], ["site"]]
