"""Consoles on a real cluster are signed in, closed to viewers, and leave no process behind on disconnect."""

from __future__ import annotations

import os
import signal
from collections.abc import Callable

import pytest

from tests.cluster.path.console_access import assert_closed
from tests.support.command_line import CommandLine
from tests.support.console import ConsolePerson
from tests.support.portal import Portal
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("access")]
LEFT = "for each in /proc/[0-9]*; do tr '\\0' ' ' <$each/cmdline; echo; done 2>/dev/null | grep -c 'sleep 4[01]99'; :"


def test_psql_reads_data_and_nothing_is_left_running(
    portal: Portal, aw: CommandLine, kubectl: Callable[..., str], name: str, viewer: str
) -> None:
    aw.run("install", "postgresql", name, "--cluster", "real", "--namespace", name, "--wait")
    made = "create table planets (name text); insert into planets values ('Zürich'), ('Mars'); table planets;"
    assert "Zürich\n Mars\n(2 rows)" in aw.run("console", name, "psql", stdin=made)
    assert aw.run("console", name, "shell", stdin="echo 7; exit 7", code=7) == "7\n"
    aw.run("console", name, "nothing", code=3)

    service = aw.json("services", "show", name)
    assert_closed(portal, viewer, service["id"], "psql")

    def left() -> int:
        return int(kubectl("-n", name, "exec", f"{name}-0", "-c", "postgresql", "--", "bash", "-c", LEFT))

    for number, cut in enumerate(("closed", "killed")):
        person = ConsolePerson(portal, portal.token(), service["id"], console="shell", cols="132", rows="40")
        person.type("while [ \"$(stty size)\" = '0 0' ]; do :; done; ")  # the node sets the size after the start
        person.type(f"stty size; nohup sleep 4{number}99 >/dev/null & sleep 4{number}99\r")
        person.read("40 132")
        aw.wait_for(lambda: left() == 2, what="both run")
        if cut == "closed":
            person.socket.sock.close()  # like a browser that disappeared
        else:
            os.kill(portal.find(r"granian .*asgi")[-1], signal.SIGKILL)
        aw.wait_for(lambda: left() == 0, 20, f"none runs after it was {cut}")

        if cut == "closed":
            with portal.client() as owner:
                entries = owner.get("/api/v1/organizations/home/audit/?q=console").json()["results"]
            assert {entry["detail"].get("why") for entry in entries} == {None, "exited", "left"}
            assert "planets" not in str(entries) and "sleep" not in str(entries)
    wait_for(portal.is_ready, "the killed process is back", 120)
