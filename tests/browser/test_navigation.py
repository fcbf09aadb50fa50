"""A new user finds things within three clicks, on a desktop and on a phone, and former URLs lead to today's pages."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import PATIENCE, Seat
from tests.support.wording import area_text

pytestmark = pytest.mark.release("browser")

DESKTOP, PHONE = 1280, 360
# What is sought: the labels to click on a desktop and on a phone.
WAYS = {
    "alert channels": (["Settings", "Notification channels"], ["More", "Settings", "Notification channels"]),
    "repositories": (["Settings", "Repositories and registries"], ["More", "Settings", "Repositories and registries"]),
    "tokens": (["You:", "API tokens"], ["More", "API tokens"]),
    "retained volumes": (["Services", "Retained volumes"], ["Services", "Retained volumes"]),
}
# The former URL, today's URL, and the page's title.
MOVED = [
    ("/o/{org}/operations?state=failed", "/o/{org}/activity/operations?state=failed", "Activity"),
    ("/o/{org}/people#main", "/o/{org}/settings/members#main", "Members"),
    ("/o/{org}/alerts/channels?add=true", "/o/{org}/settings/channels?add=true", "Notification channels"),
    ("/o/{org}/repositories/", "/o/{org}/settings/repositories", "Repositories and registries"),
    ("/o/{org}/account", "/account", "Profile"),
    ("/status", "/admin/status", "Overview"),
    ("/approvals", "/admin/providers", "Providers"),
    ("/admin/approvals", "/admin/providers", "Providers"),
    ("/o/{org}/alerts?severity=critical", "/o/{org}/inbox?severity=critical", "Inbox"),
    ("/o/{org}/activity/approvals?all=true", "/o/{org}/inbox/approvals?all=true", "Inbox"),
    ("/invitations", "/organizations", "Organizations"),
]
KEPT = {
    "/o/{org}/activity?q=practice": "Activity",
    "/o/{org}/services?state=uninstalled": "Services",
    "/o/{org}/volumes": "Retained volumes",
    "/o/{org}/usage": "Usage",
    "/o/{org}/publish": "Publish packages",
    "/o/{org}/clusters/{cluster}?do=rename": "first",
    "/p/anywhere/packages": "Packages",
    "/p/anywhere/rollouts": "Rollouts",
    "/p/anywhere/support": "Support",
    "/p/anywhere/usage": "Usage and prices",
}


@pytest.fixture(scope="module")
def names(api: Any) -> dict[str, str]:
    """Return an organization that has only a cluster, and that cluster."""
    org = api.organization("navigation")
    return {"org": org, "cluster": api.practice(org, "first")}


def click(page: Page, label: str) -> None:
    """Click the only control with this label, which must be in view without scrolling the page."""
    control = page.get_by_role("menuitem", name=label).or_(page.get_by_role("link", name=label))
    control = control.or_(page.get_by_role("button", name=label)).and_(page.locator("nav *, .top *, [role=menu] *"))
    is_in_row = control.evaluate("link => link.closest('.settings > nav, .tabs') !== null")
    if is_in_row:  # it scrolls sideways on a phone, and clips the pixel by which a tab overlaps its border
        control.evaluate("link => { link.parentElement.scrollLeft = link.offsetLeft }")
    expect(control).to_be_in_viewport(ratio=0.95 if is_in_row else 0.99, timeout=PATIENCE)
    control.click()


@pytest.mark.parametrize("width", [DESKTOP, PHONE])
def test_a_new_user_finds_things_within_three_clicks(
    sit: Callable[..., Seat], names: dict[str, str], width: int
) -> None:
    seat = sit(width=width, height=640)
    found = {
        "alert channels": seat.page.get_by_role("button", name="Add a channel"),
        "repositories": seat.page.get_by_role("button", name="Add a repository"),
        "tokens": seat.page.get_by_role("button", name="New token"),
        "retained volumes": seat.page.get_by_role("heading", name=area_text("volumes", "volumeTexts.empty")),
    }
    for sought, (on_desktop, on_phone) in WAYS.items():
        page = seat.open(f"/o/{names['org']}")
        labels = on_phone if width == PHONE else on_desktop
        assert len(labels) <= 3
        for label in labels:
            click(page, label)
        expect(found[sought]).to_be_visible(timeout=PATIENCE)
    assert seat.troubles == []


def test_former_urls_lead_to_their_pages_and_keep_their_query(sit: Callable[..., Seat], names: dict[str, str]) -> None:
    seat = sit()
    for former, current, title in [*MOVED, *((path, path, title) for path, title in KEPT.items())]:
        page = seat.open(former.format(**names))
        expect(page).to_have_title(f"{title} · Anywhere", timeout=PATIENCE)
        expect(page).to_have_url(seat.address + current.format(**names))
        if "?add=" in former or "?do=" in former:
            expect(page.get_by_role("dialog")).to_be_visible(timeout=PATIENCE)
    assert seat.troubles == []


@pytest.mark.parametrize("width", [DESKTOP, PHONE])
def test_new_leads_to_everything_that_can_be_created(
    sit: Callable[..., Seat], names: dict[str, str], width: int
) -> None:
    seat = sit(width=width, height=640)
    page = seat.page
    reached = {
        "From the catalogue": page.get_by_role("heading", name="Catalogue", level=1),
        "From a backup": page.get_by_role("heading", name="Backups", level=1),
        "An existing database": page.get_by_text("No real cluster is connected"),
        "From a Helm release": page.get_by_text("No other Helm releases in this cluster."),
        "Cluster": page.get_by_role("dialog", name="Connect a cluster"),
        "Notification channel": page.get_by_role("dialog", name="Add a channel"),
        "Repository": page.get_by_role("dialog", name="Add a repository"),
    }
    for label, place in reached.items():
        seat.open(f"/o/{names['org']}")
        click(page, "New")
        page.get_by_role("menuitem", name=label, exact=True).click()
        expect(place).to_be_visible(timeout=PATIENCE)
    assert seat.troubles == []
