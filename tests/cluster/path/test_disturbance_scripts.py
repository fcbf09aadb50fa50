"""The scripts with which the conformance suite disturbs a server, in an image that has only BusyBox."""

from __future__ import annotations

import pytest

from services.verification.operations import crashes
from services.verification.rules import volumes
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.ci]
SUPERVISOR = "trap exit TERM; while :; do sleep 600 & wait; done"


def test_files_become_group_writable_and_a_shell_that_restarts_its_child_ends(kubectl, name):
    pod = ("-n", name, "server")
    kubectl("create", "namespace", name)
    kubectl("run", *pod, "--image=busybox:1.38.0", "--restart=Never", "--command", "--", "sh", "-c", SUPERVISOR)
    kubectl("-n", name, "wait", "pod/server", "--for=condition=Ready", "--timeout=80s")

    kubectl("exec", *pod, "--", "sh", "-c", "umask 077; mkdir -p /data/folder; touch /data/folder/file")
    assert kubectl("exec", *pod, "--", *volumes.command("share")).strip() == "2"
    modes = kubectl("exec", *pod, "--", "stat", "-c", "%a", "/data/folder", "/data/folder/file")
    assert modes.split() == ["2770", "660"]

    kubectl("exec", *pod, "--", "sh", "-c", crashes.SCRIPT, "crash.sh", "kill", "1")
    wait_for(lambda: kubectl("get", "pod", *pod, "-o", "jsonpath={.status.phase}") != "Running", "it has ended", 30)
