"""The pages of a managed service, for its provider and its customer, from the offer to the end of the grant."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Api
from tests.browser.publishing import publish
from tests.browser.steps import assert_accessible, succeeded
from tests.support.browser import PATIENCE, Seat
from tests.support.wording import area_text

pytestmark = pytest.mark.release("providers")
ALERT_TIMEOUT = 120_000


def submit_dialog(page: Page, button: str) -> None:
    page.get_by_role("dialog").get_by_role("button", name=button, exact=True).click()
    page.get_by_role("dialog").wait_for(state="detached")


def test_a_provider_offers_management_and_repairs_a_service(api: Api, sit: Callable[..., Seat]) -> None:
    org = api.organization("managing")  # a practice cluster alerts only a provider of its own organization
    api.call("POST", "providers/", {"organization": org, "slug": "keeper", "name": "Keeper"})
    publish(api, "1.0.0", "nginx:1", hold=False, provider="keeper")
    cluster = api.practice(org, "try")
    provider_seat, customer_seat = sit(), sit()

    provider = provider_seat.open("/p/keeper/packages/shop")
    provider.get_by_role("button", name="Offer management").click()
    provider.get_by_label("Default target (%)").fill("99.9")
    submit_dialog(provider, "Offer management")
    assert_accessible(provider_seat)

    customer = customer_seat.open(f"/o/{org}/catalogue/keeper%2Fshop")
    customer.get_by_role("region", name="Who operates it").get_by_text("99.9 %").wait_for()
    customer.get_by_role("link", name="Install Shop").click()
    customer.get_by_role("checkbox", name="Managed by Keeper").check()
    assert_accessible(customer_seat)
    customer.get_by_role("button", name="Install", exact=True).click()
    service = succeeded(customer, api)
    customer_seat.open(f"/o/{org}/services/{service}").get_by_role("link", name="managed by Keeper").click()
    customer.get_by_role("button", name="Change limits").click()
    customer.get_by_label("Maximum replicas").fill("3")
    submit_dialog(customer, "Save")

    needs = provider_seat.open("/p/keeper").get_by_role("region", name="Needs attention")
    api.behave(cluster, fail="crash_loop")
    api.finished(api.call("POST", f"services/{service}/restart/", {}))
    needs.get_by_role("button", name="Acknowledge").click(timeout=ALERT_TIMEOUT)
    needs.get_by_role("button", name="Write an update").click()
    provider.get_by_label("Message").fill("We are restarting it.")
    submit_dialog(provider, "Send update")
    notice = customer.get_by_role("region", name="Incident:")
    notice.get_by_text("We are restarting it.").wait_for()
    assert_accessible(provider_seat)

    needs.get_by_role("link", name=f"of {org}").click()
    provider.get_by_text("Up to 3 replicas").wait_for()
    for tab in ("Events", "Logs", "Metrics"):
        provider.get_by_role("navigation", name="Managed service").get_by_role("link", name=tab).click()
        assert_accessible(provider_seat)
    api.behave(cluster, fail=None)
    provider.get_by_role("button", name="Actions").click()
    provider.get_by_role("menuitem", name="Restart").click()
    provider.get_by_label("Reason").fill("It crashes at its start.")
    submit_dialog(provider, "Restart")
    provider.get_by_role("region", name="Recent actions").get_by_text("Done").wait_for(timeout=ALERT_TIMEOUT)
    assert_accessible(provider_seat)

    incidents = provider_seat.open("/p/keeper/support").get_by_role("region", name="Incidents")
    incidents.get_by_text("Recovered").wait_for(timeout=ALERT_TIMEOUT)
    incidents.get_by_role("button", name="Resolve").click()
    submit_dialog(provider, "Resolve")
    assert_accessible(provider_seat)
    expect(notice.get_by_role("status")).to_have_text("Resolved", timeout=PATIENCE)
    expect(customer.get_by_role("region", name="Provider actions")).to_contain_text(re.compile("at its start.*Done"))
    assert_accessible(customer_seat)

    provider.get_by_role("region", name="Managed services").get_by_role("link").click()
    provider.get_by_role("region", name="Pods").wait_for()
    customer.get_by_role("button", name="End management").click()
    submit_dialog(customer, "End management")
    provider.get_by_role("heading", name=area_text("support", "supportTexts.notManaged")).wait_for()
    assert provider_seat.faults() == customer_seat.faults() == []
