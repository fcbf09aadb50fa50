"""Policies on a whole portal with a practice cluster: from the page and from the command line."""

from __future__ import annotations

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Api
from tests.support.browser import Seat
from tests.support.command_line import CommandLine
from tests.support.portal import Portal

pytestmark = pytest.mark.release("browser")

WAIT = 150_000


def test_a_schedule_from_the_page_scales_and_one_from_the_command_line_suspends(
    api: Api, portal: Portal, sit: Callable[..., Seat], tmp_path: Path
) -> None:
    org = api.organization("schedules")
    cluster = api.practice(org, "try")
    installs = [api.install(org, "spark", name, cluster) for name in ("days", "nights")]
    days, nights = (api.finished(one)["subject"]["id"] for one in installs)
    aw = CommandLine(portal, tmp_path)
    seat = sit(width=360)
    page = seat.open(f"/o/{org}/services/{days}/settings/plan")
    page.get_by_role("button", name="Add a schedule").click()
    page.get_by_label("Replicas").fill("2")
    page.get_by_label("Time zone").select_option("UTC")
    expect(page.get_by_text("Scale workers to 2 at 08:00 on Monday through Friday (UTC).")).to_be_visible()
    assert seat.overflow() <= 0 and seat.violations("dark") == []
    soon = f"{datetime.now(UTC) + timedelta(seconds=80):%M %H} * * *"
    page.get_by_label("Write a cron expression").check()
    page.get_by_label("Cron expression", exact=True).fill(soon)
    page.get_by_role("button", name="Save").click()
    added: Any = aw.json("--org", org, "policies", "schedule", "nights", "suspend", soon, "--time-zone", "UTC")
    assert len(added["next_runs"]) == 3

    done = page.get_by_role("region", name="Automatic actions")
    expect(done.get_by_role("img", name="Succeeded")).to_be_visible(timeout=WAIT)
    expect(done).to_contain_text("workers.replicas is 2")
    aw.wait_for(lambda: api.call("GET", f"services/{nights}/")["health"]["verdict"] == "suspended")
    assert "Suspend" in aw.run("--org", org, "policies", "history", "nights")
    aw.run("--org", org, "policies", "remove", "nights", "schedule")
    assert [one["kind"] for one in aw.json("--org", org, "policies", "list", "nights")["policies"]] == ["healing"]
    assert seat.overflow() <= 0 and seat.violations("light") == []

    page = seat.open(f"/o/{org}/settings")
    page.get_by_role("button", name="Pause all policies").click()
    page.get_by_role("button", name="Resume all policies").wait_for()
    assert "paused" in aw.run("--org", org, "policies", "list", "days")
    assert aw.json("--org", org, "policies", "pause", "--off") == {"paused": False, "pause": None}
    assert seat.troubles == []


def test_upkeep_is_changed_on_the_page_and_by_the_command_line(
    api: Api, portal: Portal, sit: Callable[..., Seat], tmp_path: Path
) -> None:
    org, aw = api.organization("upkeep"), CommandLine(portal, tmp_path)
    api.practice(org, "try")
    installed = aw.json(
        "--org", org, "install", "cassandra", "rows", "--cluster", "try", "--set", "replicas=3", "--wait"
    )
    assert "Last complete repair: none yet." in aw.run("--org", org, "policies", "list", "rows")
    seat = sit(width=360)
    page = seat.open(f"/o/{org}/services/{installed['subject']['id']}/settings/availability")
    card = page.get_by_role("region", name="Scheduled maintenance")
    expect(card).to_contain_text("Repair at 03:00 on Sunday (UTC)")
    card.get_by_role("button", name="Change").click()
    page.get_by_label("Schedule", exact=True).select_option("custom")
    page.get_by_label("Wed", exact=True).check()
    expect(page.get_by_role("dialog")).to_contain_text("Wednesday")
    assert seat.overflow() <= 0 and seat.violations("dark") == []
    page.get_by_label("Schedule", exact=True).select_option("off")
    page.get_by_role("button", name="Save").click()
    expect(card).to_contain_text("Repair is turned off")

    schedule = ("--org", org, "policies", "schedule", "rows")
    aw.run(*schedule, "repair", f"{datetime.now(UTC) + timedelta(seconds=60):%M %H} * * *", "--time-zone", "UTC")
    expect(card).not_to_contain_text("none yet", timeout=WAIT)
    assert seat.overflow() <= 0 and seat.violations("light") == []
    assert aw.json(*schedule, "repair", "off")["next_runs"] == []
    assert "03:00 on Sunday (UTC)" in aw.run(*schedule, "repair", "default")
    aw.run(*schedule, "restore", "0 3 * * 0", code=2)
    assert seat.troubles == []


def test_scaling_by_load_and_disk_growth_are_set_on_the_page(api: Api, sit: Callable[..., Seat]) -> None:
    org = api.organization("autoscaling")
    service = api.finished(api.install(org, "spark", "jobs", api.practice(org, "try")))["subject"]["id"]
    seat = sit()
    page = seat.open(f"/o/{org}/services/{service}/settings/plan")
    page.get_by_role("button", name="Add autoscaling").click()
    page.get_by_label("Minimum").fill("2")
    page.get_by_role("button", name="Save").click()
    page.get_by_role("button", name="Add storage autoscaling").click(timeout=WAIT)
    page.get_by_label("Grow at").fill("70")
    assert seat.violations("light") == []
    page.get_by_role("button", name="Save").click()

    done = page.get_by_role("region", name="Automatic actions")
    expect(done.get_by_role("img", name="Succeeded")).to_have_count(2, timeout=WAIT)
    expect(done).to_contain_text("master.persistence.size is")
    scaling = page.get_by_role("region", name="Autoscaling", exact=True)
    expect(scaling).to_contain_text("An autoscaler in the cluster scales it.", timeout=WAIT)
    assert seat.violations("dark") == []
    scaling.get_by_role("button", name="Remove").click()
    page.get_by_role("dialog").get_by_role("button", name="Remove").click()
    expect(done).to_contain_text("workers.replicas is 2", timeout=WAIT)
    expect(scaling.get_by_role("group")).to_have_count(0, timeout=WAIT)
    assert seat.troubles == []
