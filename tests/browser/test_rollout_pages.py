"""The page of a provider's rollouts, and the choice of updates on the page of a service."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from tests.browser.publishing import publish
from tests.support.browser import Seat
from tests.support.waiting import wait_for
from tests.support.wording import ANY, area_text, exported, like

pytestmark = pytest.mark.release("providers")


def test_a_rollout_is_started_and_updates_are_chosen(api: Any, sit: Callable[..., Seat]) -> None:
    org = api.organization("rollout-pages")
    api.call("POST", "providers/", {"organization": org, "slug": "staged", "name": "Staged"})
    publish(api, "1.0.0", "nginx:1", hold=False, provider="staged")
    service = api.finished(api.install(org, "staged/shop", "shop", api.practice(org, "try"), "default"))["subject"][
        "id"
    ]
    publish(api, "2.0.0", "nginx:2", provider="staged")

    seat = sit()
    page = seat.open("/p/staged/rollouts")
    page.get_by_text(area_text("providers", "providerTexts.noRollout")).wait_for()
    page.get_by_role("button", name="Roll out a version").click()
    page.get_by_label("Broken services first").check()
    page.get_by_role("button", name="Roll out", exact=True).click()
    rollout = page.get_by_role("region", name="Shop 2.0.0")
    rollout.get_by_text(area_text("providers", "providerTexts.running")).wait_for()
    for scheme in ("light", "dark"):
        assert seat.violations(scheme) == []
    rollout.get_by_text("Broken services go first").wait_for()

    seat = sit(width=360)
    page = seat.open("/p/staged/packages/shop")
    page.get_by_role("button", name="Change 2.0.0").click()
    page.get_by_role("menuitem", name="Security update…").click()
    page.get_by_label("What it fixes").fill("Sessions could be guessed.")
    assert seat.overflow() <= 0 and seat.violations("dark") == []
    page.get_by_role("dialog").get_by_role("button", name="Save").click()
    page.get_by_text("security update", exact=True).wait_for()
    seat.open("/p/staged/installs").get_by_text("simulated", exact=True).wait_for()
    alerts = f"organizations/{org}/alerts/"
    wait_for(lambda: "Sessions could be guessed." in str(api.call("GET", alerts)), "the alert", 120)

    page = seat.open(f"/o/{org}/services/{service}/settings/updates")
    page.get_by_text(area_text("services", "serviceTexts.notifiedOfUpdates")).wait_for()
    page.get_by_role("button", name="Change the update policy").click()
    page.get_by_label("Versions that the provider rolls out").check()
    page.get_by_label("Only in a maintenance window").check()
    assert seat.overflow() <= 0
    page.get_by_role("button", name="Save").click()
    window = {"days": ["sat", "sun"], "from": "02:00", "to": "05:00", "time_zone": ANY}
    page.get_by_text(like(exported("lib/maintenance-window", "windowText", window))).wait_for()
    assert seat.overflow() <= 0
    for scheme in ("light", "dark"):
        assert seat.violations(scheme) == []
    assert seat.troubles == []
