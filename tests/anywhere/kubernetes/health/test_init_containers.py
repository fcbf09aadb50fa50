"""The crash loop of an init container or a job is recognized while the kubelet reports it as terminated."""

import pytest

from anywhere.kubernetes.health import pods


@pytest.mark.parametrize(("restarts", "is_certain"), [(1, False), (2, True)])
def test_repeated_failures_are_certain_without_crash_loop_back_off(restarts: int, is_certain: bool) -> None:
    status = {"name": "convert", "restartCount": restarts, "state": {"terminated": {"exitCode": 1, "reason": "Error"}}}
    pod = {
        "metadata": {"name": "db-0"},
        "spec": {"initContainers": [{"name": "convert"}]},
        "status": {"phase": "Pending", "initContainerStatuses": [status]},
    }
    cause = pods.cause(pod)
    assert (cause.code, cause.certain) == ("container.exited", is_certain)


@pytest.mark.parametrize(("restarts", "is_certain"), [(1, False), (2, True)])
def test_so_are_those_of_a_job(restarts: int, is_certain: bool) -> None:
    status = {"name": "declare", "restartCount": restarts, "state": {"terminated": {"exitCode": 1, "reason": "Error"}}}
    pod = {"spec": {"restartPolicy": "OnFailure"}, "status": {"phase": "Running", "containerStatuses": [status]}}
    assert pods.cause(pod).certain is is_certain
