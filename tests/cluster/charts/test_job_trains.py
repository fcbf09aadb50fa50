"""Two workers train one model, and continue from their checkpoint after one of them is killed."""

import re
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from kubernetes import client

from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.release("models"), pytest.mark.images("pytorch", "tensorflow")]
# Debian builds PyTorch without libuv, and its torchrun has no option to do without.
TORCHRUN = """cat >/tmp/sitecustomize.py <<'END'
from torch.distributed import TCPStore
init = TCPStore.__init__
TCPStore.__init__ = lambda *arguments, **options: init(*arguments, **options | {"use_libuv": False})
END
PYTHONPATH=/tmp torchrun"""
LAUNCHERS = {"pytorch": TORCHRUN, "tensorflow": "python"}
SAVING = """[ -f /data/saved ] || sh -c 'trap "sleep 3; touch /data/saved" TERM; echo working; sleep 600'"""


@pytest.fixture(scope="module")
def claim(api: client.CoreV1Api, namespace: str) -> str:
    spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "100Mi"}}}
    api.create_namespaced_persistent_volume_claim(namespace, {"metadata": {"name": "checkpoints"}, "spec": spec})
    return "checkpoints"


def logs(job: Release, phase: str) -> dict[str, str]:
    names = sorted(pod.metadata.name for pod in job.staying("worker") if pod.status.phase == phase)
    return {name: job.run(job.kubectl, "-n", job.namespace, "logs", name).stdout for name in names}


@pytest.mark.parametrize(("framework", "rank"), [("pytorch", 0), ("tensorflow", 1)])
def test_training_survives_a_killed_worker(
    release: Callable[[str, str], Release], claim: str, framework: str, rank: int
) -> None:
    program = (Path(__file__).parent / f"training/with_{framework}.py").read_text()
    job = release(f"{framework}{rank}", "job")
    values = {
        "command": f"cat >/tmp/train.py <<'END'\n{program}END\n{LAUNCHERS[framework]} /tmp/train.py",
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


def test_a_program_gets_time_to_save_its_work_and_a_new_time_limit_does_not_restart_it(
    release: Callable[[str, str], Release], claim: str
) -> None:
    job = release("saving", "job")
    values = {"command": SAVING, "volume": {"claim": claim}}
    assert job.apply(values).returncode == 0
    [pod] = eventually(lambda: [name for name, log in logs(job, "Running").items() if "working" in log], "it works")
    assert job.apply({**values, "timeoutSeconds": 999, "retries": 9}).returncode == 0
    assert list(logs(job, "Running")) == [pod]
    job.api.delete_namespaced_pod(pod, job.namespace)
    eventually(lambda: logs(job, "Succeeded"), "the next pod finds what was saved")
    job.test()
