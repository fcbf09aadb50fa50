"""Two people on a cluster that needs a second person: one in the browser, one on the command line."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("browser")

WAIT = 120_000
BOB = {"email": "second@example.com", "password": "wrong-horse-battery"}


def test_each_approves_what_the_other_requests(api, portal, sit, tmp_path):
    org = api.organization("approvals")
    cluster = api.practice(org, "production")
    api.call("POST", f"organizations/{org}/members/", {**BOB, "role": "member"})
    bob = CommandLine(portal, tmp_path)
    bob.run("login", "--server", portal.address, "--email", BOB["email"], "--password-stdin", stdin=BOB["password"])
    bob.env["ANYWHERE_ORGANIZATION"] = org

    seat = sit(width=360)
    page = seat.open(f"/o/{org}/clusters/{cluster}/settings")
    page.get_by_role("button", name="Require approval").click()
    expect(page.get_by_role("button", name="Stop requiring approval")).to_be_visible()
    seat.open(f"/o/{org}/catalogue/valkey/install")
    expect(page.get_by_text(re.compile("An install on .+ requires approval"))).to_be_visible(timeout=WAIT)
    page.get_by_role("button", name="Install").last.click()
    page.get_by_role("link", name="Open the request").click()
    expect(page.get_by_role("button", name="Withdraw")).to_be_visible()
    assert bob.json("services", "list") == []
    seat.open(f"/o/{org}/inbox").get_by_role("link", name="Review").click()
    expect(page.get_by_role("button", name="Withdraw")).to_be_visible()
    [request] = bob.json("approvals", "list")
    assert "package: anywhere/valkey" in bob.run("approvals", "show", request["id"][:8])
    bob.run("approvals", "approve", request["id"][:8], "--yes", "--wait")
    expect(page.get_by_role("link", name="Open the operation")).to_be_visible()

    def decide(verb: str, *command: str) -> str:
        held = bob.json(*command, code=4)["error"]["approval"]
        button = seat.open(held["page"]).get_by_role("button", name=verb, exact=True)
        expect(button).to_be_visible()
        assert seat.overflow() <= 0 and seat.violations("dark") == seat.violations("light") == []
        button.click()
        return held["id"]

    bob.run("approvals", "wait", decide("Approve", "connect", "valkey", "--show"))
    assert bob.json("connect", "valkey", "--show")["credentials"]["password"]
    bob.run("approvals", "wait", decide("Reject", "services", "uninstall", "valkey"), code=4)
    assert len(bob.json("services", "list")) == 1 and seat.faults() == []
