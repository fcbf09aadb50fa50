"""The simulated log of a container."""

from practice.logs import ContainerLog

SECOND = 10**9


def test_a_log_that_has_ended_has_no_lines_after_its_last():
    assert ContainerLog("busybox", ("one", "two"), began=0, ended=SECOND, rate=0.0).at(5 * SECOND) == 2
    assert ContainerLog("valkey", (), began=0, ended=None, rate=0.0).at(5 * SECOND) == 0
