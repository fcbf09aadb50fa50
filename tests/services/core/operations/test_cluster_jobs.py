"""When the wait for a Job gives up."""

from types import SimpleNamespace

import pytest

from anywhere.kubernetes.gateway import Ref
from services.core.operations.cluster_jobs import JobWait


@pytest.mark.parametrize(
    ("message", "gives_up"),
    [
        ('secret "login" not found', [False, True, True]),
        ("failed to sync secret cache: timed out waiting for the condition", [False, False, True]),
    ],
)
def test_a_node_that_did_not_reach_the_api_server_gets_longer_than_a_refused_container(message, gives_up):
    clock = SimpleNamespace(now=iter([0, 1, 60, 601]).__next__)
    wait = JobWait(SimpleNamespace(clock=clock), None, Ref.named("Job", "build", "shop"))
    pod = {"status": {"containerStatuses": [{"name": "main", "state": {"waiting": {"message": message}}}]}}
    assert [wait.obstacle(pod) for _ in gives_up] == [(message, is_final) for is_final in gives_up]
