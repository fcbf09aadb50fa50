"""Two workers train one model, and continue from their checkpoint after one of them is killed."""

import re
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from kubernetes import client

from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.slow]
LAUNCHERS = {"pytorch": "torchrun", "tensorflow": "python"}


@pytest.fixture(scope="module")
def claim(api: client.CoreV1Api, namespace: str) -> str:
    spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "100Mi"}}}
    api.create_namespaced_persistent_volume_claim(namespace, {"metadata": {"name": "checkpoints"}, "spec": spec})
    return "checkpoints"


def logs(job: Release, phase: str) -> dict[str, str]:
    names = sorted(pod.metadata.name for pod in job.staying("worker") if pod.status.phase == phase)
    return {name: job.run(job.kubectl, "-n", job.namespace, "logs", name).stdout for name in names}


@pytest.mark.parametrize("rank", [0, 1])
@pytest.mark.parametrize("framework", LAUNCHERS)
def test_training_survives_a_killed_worker(
    release: Callable[[str, str], Release], claim: str, framework: str, rank: int
) -> None:
    program = (Path(__file__).parent / f"training/with_{framework}.py").read_text()
    job = release(f"{framework}{rank}", "job")
    values = {
        "command": f"cat >/tmp/train.py <<'END'\n{program}END\nexec {LAUNCHERS[framework]} /tmp/train.py",
        "image": {"tag": f"3.13-{framework}"}, "workers": 2, "volume": {"claim": claim}, "resources": {"memory": "1Gi"},
    }  # fmt: skip
    answer = job.apply(values)
    assert answer.returncode == 0, answer.stderr

    def training() -> bool:
        assert not logs(job, "Failed")
        return ["step 3\n" in log for log in logs(job, "Running").values()] == [True, True]

    eventually(training, "both workers train", 300)
    job.api.delete_namespaced_pod(list(logs(job, "Running"))[rank], job.namespace, grace_period_seconds=0)
    killed = time.monotonic()
    eventually(lambda: len(logs(job, "Succeeded")) == 2, "both workers succeed", 300)
    print(f"{framework}: done {time.monotonic() - killed:.0f} s after the kill; failed: {list(logs(job, 'Failed'))}")
    for log in logs(job, "Succeeded").values():
        assert int(re.findall(r"starting at (\d+)", log)[0]) >= 3
        assert "weights 2.00 -3.00" in log
    job.wait_for_all()
