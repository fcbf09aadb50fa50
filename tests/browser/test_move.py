"""Moves between practice clusters: a database in the browser, a stack by the command."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from services.moves import errors
from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("browser")

WAIT = 200_000


def test_a_database_and_a_stack_move(api, portal, sit, tmp_path):
    org = api.organization("moves")
    api.practice(org, "east")
    aw = CommandLine(portal, tmp_path)
    aw.env["ANYWHERE_ORGANIZATION"] = org
    files = aw.json("install", "object-store", "files", "--cluster", "east", "--wait")["subject"]["id"]
    seat = sit(width=360)
    page = seat.open(f"/o/{org}/services/{files}/settings?do=move")
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_role("link", name="Connect a cluster")).to_be_visible()
    api.practice(org, "west")
    aw.wait_for(lambda: aw.health("files")["verdict"] == "healthy")
    page.reload()
    expect(dialog).to_contain_text(errors.NO_STORAGE)
    expect(dialog.get_by_role("button", name="Move")).to_be_disabled()

    aw.run("backups", "storage", "set", "--service", "files")
    orders = aw.json("install", "postgresql", "orders", "--cluster", "east", "--wait")["subject"]["id"]
    aw.wait_for(lambda: aw.json("backups", "list", "orders")["results"], 120, "the first backup")
    page = seat.open(f"/o/{org}/services/{orders}/settings/availability")
    page.get_by_role("button", name="Move to another cluster").click()
    expect(dialog).to_contain_text("A standby is promoted")
    assert seat.overflow() <= 0 and seat.violations("dark") == []
    dialog.get_by_role("button", name="Move").click()
    expect(page.get_by_role("heading", name="orders has moved")).to_be_visible(timeout=WAIT)
    assert aw.json("services", "show", "orders")["cluster"]["name"] == "west"

    members = aw.json("install", "notebook-stack", "lab", "--cluster", "east", "--wait", seconds=200)["result"][
        "services"
    ]
    aw.wait_for(lambda: all(aw.health(one["name"])["verdict"] == "healthy" for one in members))
    command = ("services", "move", members[0]["name"], "--cluster", "west")
    assert "Expected downtime" in aw.run(*command, code=4)
    aw.run(*command, "--yes", "--wait", seconds=300)
    stack = aw.json("stacks", "show", "lab")
    assert (stack["cluster"]["name"], len(stack["members"])) == ("west", len(members))
    assert seat.troubles == []
