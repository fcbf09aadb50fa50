"""The commands for links, teams, accounts, mail and the audit trail, from an invitation to a deleted organization."""

from __future__ import annotations

import copy
import json
from pathlib import Path

import pytest

from tests.support import receivers
from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("commands")

EVE, FIRST, SECOND = "eve@example.com", "her first password", "her second password"


def test_a_person_joins_works_and_is_disabled(aw: CommandLine, tmp_path: Path):
    eve = copy.copy(aw)
    eve.env = {**aw.env, "ANYWHERE_CONFIG": str(tmp_path / "eve.json")}
    account = ("--server", aw.portal.address, "--email", EVE)
    assert "No email is sent" in aw.run("organizations", "invite", EVE, "--role", "viewer")
    with receivers.mailbox() as box:
        aw.run("admin", "mail", "set", "127.0.0.1", f"--port={box.port}", "--security=off", "--sender=a@example.com")
        aw.run("admin", "mail", "test")
        aw.run("organizations", "renew-link", EVE)
        aw.wait_for(lambda: len(box.mails) == 2)
        assert eve.json("organizations", "join", stdin=f"{box.last_link()}\r\n{FIRST}\r\n")["role"] == "viewer"
        eve.run("reset-password", *account)
        aw.wait_for(lambda: len(box.mails) == 3)
    aw.run("admin", "mail", "remove")
    link = aw.run("admin", "people", "reset-link", EVE).split()[-1]
    eve.run("reset-password", stdin=f"{link}\n{SECOND}")
    eve.run("login", *account, "--password-stdin", stdin=SECOND)

    aw.run("teams", "create", "on-call", "--role", "member", "--add", EVE)
    assert "member through a team" in aw.run("organizations", "role", EVE, "operator")
    assert aw.json("teams", "change", "on-call", "--remove", EVE)["members"] == []
    assert "on-call" in eve.run("teams", "list")
    aw.run("teams", "delete", "on-call")

    eve.run("organizations", "create", "eden")
    aw.run("admin", "people", "disable", EVE)
    assert "disabled" in aw.run("admin", "people", "list", "--search", EVE)
    assert "none" in aw.run("admin", "organizations", "list", "--search", "eden")
    aw.run("admin", "organizations", "appoint-owner", "eden", aw.json("account")["email"])
    aw.run("organizations", "delete", "eden", "--yes")
    lines = aw.run("admin", "audit", "--export", "--since", "1h").splitlines()
    last = [json.loads(line)["action"] for line in lines[-3:]]
    assert last == ["account.disable", "organization.appoint_owner", "organization.delete"]
