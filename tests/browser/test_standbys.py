"""A standby on a second practice cluster: created, promoted after a failure, and its former primary released."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.backup_storage import STORAGE
from tests.browser.conftest import Api
from tests.support.browser import Seat
from tests.support.command_line import CommandLine
from tests.support.portal import Portal

pytestmark = pytest.mark.release("browser")

WAIT = 120_000


def test_a_standby_is_created_and_promoted(api: Api, portal: Portal, sit: Callable[..., Seat], tmp_path: Path) -> None:
    org = api.organization("standbys")
    clusters = {name: api.practice(org, name) for name in ("north", "south")}
    api.call("POST", f"organizations/{org}/backup-storage/", STORAGE)
    aw = CommandLine(portal, tmp_path)
    aw.env["ANYWHERE_ORGANIZATION"] = org
    source = aw.json("install", "postgresql", "orders", "--cluster", "north", "--wait")["subject"]["id"]

    seat, tab = sit(width=360), f"/o/{org}/services/{source}/settings/availability"
    page = seat.open(tab)
    card, dialog = page.get_by_role("region", name="Standby"), page.get_by_role("dialog")
    card.get_by_role("button", name="Create a standby").click(timeout=WAIT)
    expect(dialog.get_by_label("Cluster", exact=True)).to_have_value(clusters["south"])
    dialog.get_by_role("button", name="Create").click()
    expect(page.get_by_role("heading", name="orders is a standby")).to_be_visible(timeout=WAIT)
    seat.open(tab)
    expect(card).to_contain_text("Up to date", timeout=WAIT)
    assert seat.overflow() <= 0 and seat.violations("dark") == []
    assert "following" in aw.run("standbys", "list", "orders")
    assert "PostgreSQL (standby)" in aw.run("services", "list")
    assert "Subscriptions are disabled" in aw.run("backups", "restore", source, "--as", "then", "--dry-run")
    seat.open(f"/o/{org}/services/{source}/backups").get_by_role("button", name="Restore", exact=True).first.click()
    expect(dialog.get_by_role("list")).to_contain_text("Subscriptions are disabled")
    assert seat.overflow() <= 0 and seat.violations("light") == []
    seat.open(f"/o/{org}/services")
    page.get_by_role("row").filter(has_text="standby").get_by_role("link", name="orders").click()
    expect(page.get_by_role("link", name="read-only standby")).to_be_visible()

    api.behave(clusters["south"], fail="command")
    failed = aw.json("standbys", "promote", "orders", "--yes", "--wait", code=None)
    assert failed["error"]["code"] == "standby.unavailable"
    api.behave(clusters["south"], fail=None)
    seat.open(tab).get_by_role("button", name="Promote").click()
    expect(dialog.get_by_role("checkbox")).not_to_be_checked()
    expect(dialog.get_by_role("list")).to_contain_text("Unlogged tables")
    dialog.get_by_role("button", name="Promote").click()
    expect(page.get_by_role("heading", name="orders is promoted")).to_be_visible(timeout=WAIT)

    seat.open(tab).get_by_role("button", name="Release this service").click()
    dialog.get_by_role("textbox").fill("orders")
    assert seat.overflow() <= 0 and seat.violations("light") == []
    dialog.get_by_role("button", name="Release").click()
    expect(page.get_by_role("heading", name="orders accepts clients again")).to_be_visible(timeout=WAIT)
    assert seat.troubles == []
