"""Search finds actions from Home by the words that people type, and the manual opens from the side bar."""

from __future__ import annotations

from collections.abc import Callable
from itertools import product
from typing import Literal

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.backup_storage import STORAGE
from tests.browser.conftest import Api
from tests.support.browser import PATIENCE, Seat
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("browser")

SCHEMES: tuple[Literal["light", "dark"], ...] = ("light", "dark")


@pytest.fixture(scope="module")
def home(api: Api) -> str:
    """Return the Home of an organization with two clusters, a database with backups, and a cache."""
    org = api.organization("search")
    north, _ = api.practice(org, "north"), api.practice(org, "south")
    api.call("POST", f"organizations/{org}/backup-storage/", STORAGE)
    installs = [api.install(org, "postgresql", "orders", north), api.install(org, "valkey", "cache", north)]
    orders, _ = (api.finished(install)["subject"]["id"] for install in installs)
    wait_for(lambda: not api.call("GET", f"services/{orders}/standbys/")["refusal"], "its first backup", 120)
    return f"/o/{org}"


def search(seat: Seat, home: str, text: str) -> Locator:
    page = seat.open(home)
    page.get_by_role("banner").get_by_role("button", name="Search").click()
    page.get_by_role("combobox", name="Search or run a command").fill(text)
    return page.get_by_role("option")


def test_a_word_on_home_leads_to_its_dialog_or_page(sit: Callable[..., Seat], home: str) -> None:
    seat = sit()
    page = seat.page
    for word, option, reached in [
        ("move", "Move orders to another cluster", page.get_by_role("dialog", name="Move orders")),
        ("standby", "Create a standby of orders", page.get_by_role("dialog", name="Create a standby of orders")),
        ("rotation", "Rotate the passwords of orders", page.get_by_role("button", name="Rotate everything")),
        ("restore", "Restore orders from a backup", page.get_by_role("region", name="Continuous backups")),
        ("restore", "Restore from a backup", page.get_by_role("heading", name="Backups", level=1)),
    ]:
        search(seat, home, word).filter(has_text=option).click()
        expect(reached).to_be_visible(timeout=PATIENCE)
    assert seat.troubles == []


def test_an_action_is_listed_for_each_service_that_can_do_it(sit: Callable[..., Seat], home: str) -> None:
    seat = sit(width=360)
    for text, labels in [
        ("move", ["Move cache to", "Move orders to"]),
        ("move ord", ["Move orders to"]),
        ("standby", ["Create a standby of orders"]),
    ]:
        options = search(seat, home, text).filter(has_text=" on north")
        expect(options).to_have_count(len(labels), timeout=PATIENCE)
        expect(options).to_contain_text(labels)
    assert seat.overflow() <= 0 and seat.violations("dark") == []


def test_docs_opens_the_manual_and_the_reference(sit: Callable[..., Seat], home: str) -> None:
    seat = sit()
    with seat.open(home).expect_popup() as opened:
        seat.page.get_by_role("link", name="Docs", exact=True).click()
    expect(opened.value.get_by_role("heading", name="Documentation")).to_be_visible(timeout=PATIENCE)
    seat.page.set_viewport_size({"width": 360, "height": 640})
    for path, scheme in product(("/docs/", "/docs/how-to/keep-a-standby", "/docs/api/standbys"), SCHEMES):
        seat.page.emulate_media(color_scheme=scheme)
        seat.page.goto(seat.address + path)
        assert seat.overflow() <= 0 and seat.violations(scheme) == []


@pytest.mark.parametrize("width", [1280, 360])
def test_the_catalogue_has_logos_and_cards_of_one_height(sit: Callable[..., Seat], api: Api, width: int) -> None:
    seat = sit(width=width)
    page = seat.open(f"/o/{api.organization(f'store-{width}')}/catalogue")
    seat.settle()
    expect(page.get_by_role("region", name="Featured").get_by_role("link")).to_have_count(7)
    cards = page.locator(".package-card")
    assert cards.count() == cards.locator("img").count() > 20
    page.wait_for_function("() => [...document.images].every((image) => image.naturalWidth > 0)")
    assert len(set(cards.evaluate_all("(cards) => cards.map((card) => card.offsetHeight)"))) == 1
    assert cards.evaluate_all("(cards) => cards.every((card) => card.scrollHeight <= card.clientHeight)")
    assert seat.overflow() <= 0 and [found for scheme in SCHEMES for found in seat.violations(scheme)] == []
