"""Tests of lists in the browser: live updates, little traffic when idle, and bulk actions on services."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import Seat
from tests.support.wording import area_text, exported, verdict_word

pytestmark = pytest.mark.release("browser")

PATIENT = 60_000
MOST_BYTES = 20_000  # per minute, for an idle page
MOST_REQUESTS = 2  # per URL in that minute; the page's timers also run while the test waits
SAMPLED = re.compile(r"/(metrics|status)/")  # metrics, which are polled on a timer


@pytest.fixture(scope="module")
def org(api: Any) -> str:
    """Return an organization with two services that have settled."""
    made = str(api.organization("lists"))
    cluster = api.practice(made, "shelf")
    for operation in [api.install(made, "valkey", name, cluster) for name in ("cache-one", "cache-two")]:
        assert api.finished(operation)["state"] == "succeeded"
    return made


def test_a_list_updates_with_changes_by_other_users(sit: Callable[..., Seat], api: Any, org: str) -> None:
    seat = sit()
    page = seat.open(f"/o/{org}/services")
    expect(page.get_by_role("link", name="cache-one")).to_be_visible(timeout=PATIENT)
    cluster = api.call("GET", f"organizations/{org}/clusters/")["results"][0]["id"]
    api.install(org, "valkey", "cache-new", cluster)
    expect(page.get_by_role("link", name="cache-new")).to_be_visible()
    expect(page.get_by_role("row", name=re.compile("cache-new"))).to_contain_text(
        verdict_word("healthy"), timeout=PATIENT
    )
    assert seat.troubles == []


def record_traffic(page: Page) -> tuple[list[int], Counter[str]]:
    """Return the bytes that a page loads from now on, and its requests by URL."""
    loaded: list[int] = []
    requests: Counter[str] = Counter()
    network = page.context.new_cdp_session(page)
    network.on("Network.dataReceived", lambda event: loaded.append(event["encodedDataLength"] or event["dataLength"]))
    network.on("Network.requestWillBeSent", lambda event: requests.update([event["request"]["url"]]))
    network.send("Network.enable")
    return loaded, requests


IDLE = {
    "organization": ["", "/services", "/activity", "/activity/operations", "/clusters", "/inbox"],
    "settings": ["/settings", "/settings/repositories", "/settings/members", "/stacks", "/p/anywhere"],
    "others": ["/catalogue", "/catalogue/valkey/install", "/clusters/{cluster}", "/operations/{operation}", "/volumes"],
    "service": [f"/services/{{service}}/{tab}" for tab in "metrics activity console logs connect".split()],
    "portal": ["/usage", "/services/{service}", "/p/anywhere/packages", "/p/anywhere/rollouts", "/admin/status"],
}


@pytest.mark.parametrize("group", IDLE)
def test_idle_pages_load_next_to_nothing(sit: Callable[..., Seat], api: Any, org: str, group: str) -> None:
    lists = {"service": "services/?q=cache-one", "cluster": "clusters/", "operation": "operations/"}
    ids = {kind: api.call("GET", f"organizations/{org}/{one}")["results"][0]["id"] for kind, one in lists.items()}
    pages: dict[str, Page] = {}
    for path in IDLE[group]:
        seat = sit()
        seat.page.clock.install()
        pages[path] = seat.open(path if path.startswith(("/p/", "/admin/status")) else f"/o/{org}{path.format(**ids)}")

    def run_for(milliseconds: int, then_wait: int) -> None:
        for page in pages.values():
            page.clock.run_for(milliseconds)
        seat.page.wait_for_timeout(then_wait)

    for page in pages.values():
        page.locator("h1").wait_for()
    run_for(5_000, 2_000)
    traffic = {path: record_traffic(page) for path, page in pages.items()}
    for _ in range(12):
        run_for(5_000, 100)
    run_for(0, 2_000)
    assert {path: sum(loaded) for path, (loaded, _) in traffic.items() if sum(loaded) >= MOST_BYTES} == {}
    polled = [url for _, requests in traffic.values() for url, times in requests.items() if times > MOST_REQUESTS]
    assert [url for url in polled if not SAMPLED.search(url)] == []


def test_several_services_are_uninstalled_with_one_confirmation(sit: Callable[..., Seat], org: str) -> None:
    seat = sit()
    page = seat.open(f"/o/{org}/services?q=shelf+cache")
    for name in ("cache-one", "cache-two"):
        page.get_by_role("checkbox", name=f"Select {name}").check(timeout=PATIENT)
    page.get_by_role("region", name="Selected services").get_by_role("button", name="Uninstall").click()
    title = exported("features/services/rules/bulk", "bulkTitle", "uninstall", [{"state": "present"}] * 2)
    dialog = page.get_by_role("dialog", name=f"{title}?")
    expect(dialog.get_by_role("listitem")).to_have_text([re.compile("^cache-one"), re.compile("^cache-two")])
    dialog.get_by_role("button", name=title).click()
    expect(dialog.get_by_text(area_text("services", "serviceTexts.started", 2, 0))).to_be_visible(timeout=PATIENT)
    dialog.get_by_role("button", name="Done").click()
    expect(page.get_by_role("link", name="cache-one")).to_have_count(0, timeout=PATIENT)
    assert seat.troubles == []
