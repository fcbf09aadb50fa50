"""Right-sizing and availability on a whole portal with a practice cluster: on the page and on the command line."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Api
from tests.support.browser import Seat
from tests.support.command_line import CommandLine
from tests.support.portal import Portal
from tests.support.wording import ANY, area_text, like

pytestmark = pytest.mark.release("browser")

WAIT = 120_000


def test_advice_is_applied_with_its_plan_and_availability_is_shown(
    api: Api, portal: Portal, sit: Callable[..., Seat], tmp_path: Path
) -> None:
    org = api.organization("sizing")
    service = api.finished(api.install(org, "postgresql", "orders", api.practice(org, "try")))["subject"]["id"]
    aw, address = CommandLine(portal, tmp_path), f"services/{service}/"

    def run(*arguments: str) -> str:
        return aw.run("--org", org, "services", arguments[0], "orders", *arguments[1:])

    def cpu() -> float:
        aw.wait_for(lambda: api.call("GET", address)["health"]["verdict"] == "healthy")
        return float(api.call("GET", f"{address}right-sizing/")["results"][0]["requested"])

    run("change", "--set", "resources.cpu=500m", "--wait")
    assert cpu() == 0.5
    seat = sit(width=360)
    page = seat.open(f"/o/{org}/services/{service}/settings/plan")
    card = page.get_by_role("region", name="Right-sizing")
    expect(card).to_contain_text("CPU of postgresql", timeout=WAIT)
    assert seat.overflow() <= 0 and seat.violations("dark") == []
    card.get_by_role("button", name="Apply the recommendation").click()
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("resources.cpu", timeout=WAIT)
    dialog.get_by_role("button", name="Apply", exact=True).click()
    expect(page).to_have_url(re.compile("/operations/"))
    api.finished(api.call("GET", address)["operation"])
    assert cpu() <= 0.35

    run("change", "--set", "resources.cpu=500m", "--wait")
    assert "--apply" in run("right-size") and "resources.cpu: " in run("right-size", "--dry-run")
    assert cpu() == 0.5
    run("right-size", "--apply", "--wait")
    assert cpu() <= 0.35

    assert re.search(r"Availability +[\d.]+ % in the last 30 days: observed for \d+ ", run("show"))
    page = seat.open(f"/o/{org}/services/{service}")
    shown = like(area_text("services", "serviceTexts.uptime", ANY, f"since {ANY}", ""))
    expect(page.get_by_role("region", name="Current state")).to_contain_text(shown)
    assert seat.troubles == []
