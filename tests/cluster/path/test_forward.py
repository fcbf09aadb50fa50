"""Tests of `anywhere connect --forward` on a real cluster: real local clients work, and nothing is left behind."""

from __future__ import annotations

import hashlib
import io
import os
import signal
import subprocess
from collections.abc import Callable
from typing import Any

import psycopg2
import pytest

from tests.cluster.path.commands import forwarded
from tests.support.command_line import CommandLine
from tests.support.portal import Portal
from tests.support.waiting import PATIENCE

pytestmark = [pytest.mark.cluster, pytest.mark.release("access")]
SIZE, ROW = 30_000_000, 100_000


def test_a_database_is_forwarded_to_a_local_port(
    portal: Portal, aw: CommandLine, kubectl: Callable[..., str], name: str, viewer: str
) -> None:
    aw.run("install", "postgresql", name, "--cluster", "real", "--namespace", name, "--wait")
    login = aw.json("connect", name)["credentials"]

    def connect(port: int) -> Any:
        keys = {"user": login["username"], "password": login["password"], "dbname": login["database"]}
        return psycopg2.connect(host=login["host"], hostaddr="127.0.0.1", port=port, connect_timeout=30, **keys)

    assert aw.run("connect", name, "--exec", "psql", "-Atc", "select 6 * 7") == "42\n"
    aw.run("connect", name, "--exec", "psql", "-c", "\\q1", code=1)
    aw.run("connect", name, "--exec", "nothing-of-this-name", code=3)
    with forwarded(aw, name) as (running, [port]):
        with connect(port["port"]) as database, database.cursor() as cursor:
            text = hashlib.shake_256(b"forward").hexdigest(SIZE // 2)
            # In rows: to parse it as one literal, the server needs more memory than the plan Small has.
            rows = [text[start : start + ROW] for start in range(0, SIZE, ROW)]
            cursor.execute("create temporary table kept (number serial primary key, text text)")
            cursor.copy_expert("copy kept (text) from stdin", io.StringIO("\n".join(rows)))
            cursor.execute("select text from kept order by number")
            is_same = [row for (row,) in cursor] == rows
            assert is_same, "30 MB both ways"
            assert b"PGPASSWORD" not in open(f"/proc/{running.pid}/cmdline", "rb").read()

        kubectl("-n", name, "delete", "pod", f"{name}-0", "--wait=true")
        kubectl("-n", name, "wait", "--for=create", f"pod/{name}-0")
        kubectl("-n", name, "wait", "--for=condition=ready", f"pod/{name}-0", "--timeout=120s")

        def answers() -> bool:
            try:
                connect(port["port"]).close()
                return True
            except psycopg2.OperationalError:
                return False

        aw.wait_for(answers, what="the next connection works after the pod restarted")

    def sessions() -> int:
        asked = "select count(*) from pg_stat_activity where application_name = 'left'"
        psql = ("exec", f"{name}-0", "-c", "postgresql", "--", "psql", "-U", "postgres", "-Atc", asked)
        return int(kubectl("-n", name, *psql))

    command = [*aw.program, "connect", name, "--exec", "psql"]
    typing = subprocess.Popen(command, env=aw.env, stdin=subprocess.PIPE, text=True, start_new_session=True)
    assert typing.stdin
    typing.stdin.write("set application_name = 'left';\n")
    typing.stdin.flush()
    aw.wait_for(lambda: sessions() == 1, what="the client works")
    os.killpg(typing.pid, signal.SIGKILL)
    typing.wait(PATIENCE)
    aw.wait_for(lambda: sessions() == 0, 20, "nothing is left after kill -9")

    refused = {**aw.env, "ANYWHERE_SERVER": portal.address, "ANYWHERE_TOKEN": viewer}
    done = subprocess.run(
        [*aw.program, "connect", name, "--forward"],
        env=refused,
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    assert done.returncode == 4, done
