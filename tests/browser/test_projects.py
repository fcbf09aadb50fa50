"""A project on a practice cluster: made from an offer, copied, promoted, previewed, and the copy removed."""

from __future__ import annotations

import hmac
import json
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Api
from tests.browser.steps import assert_accessible
from tests.services.previews.events import github_event
from tests.support.browser import Seat
from tests.support.wording import area_text

pytestmark = pytest.mark.release("browser")

WAIT = 150_000
ORG = "projected"
APP = {
    "source": {"git": {"url": "https://git.test/acme/shop.git"}},
    "bindings": {"database": "orders-binding.orders"},
    "ingress": {"enabled": True, "host": "shop.apps.test"},
}


def press(page: Page, name: str) -> None:
    """Press the button of the open dialog, or else of the page."""
    dialog = page.get_by_role("dialog")
    (dialog if dialog.count() else page.get_by_role("main")).get_by_role("button", name=name, exact=True).click()


def choose(page: Page, action: str) -> None:
    press(page, "Actions")
    page.get_by_role("menuitem", name=action).click()


def environment(api: Api, name: str) -> Any:
    """Return an environment once its operation has succeeded."""
    [project] = api.call("GET", f"organizations/{ORG}/projects/")["results"]
    found = next(one for one in project["environments"] if one["name"] == name)
    if found["operation"]:
        assert (ended := api.finished(found["operation"]))["state"] == "succeeded", ended["error"]
    return api.call("GET", f"environments/{found['id']}/")


def app_of(api: Api, name: str) -> Any:
    return next(one for one in environment(api, name)["services"] if one["is_app"])


def _creates_it_from_the_offer(seat: Seat) -> None:
    page = seat.open(f"/o/{ORG}")
    expect(page.get_by_role("region", name="First steps")).to_contain_text(
        area_text("home", "homeTexts.stepsDone", 3, 5)
    )
    assert_accessible(seat)
    side = page.get_by_role("navigation", name="Main", exact=True)
    side.get_by_role("link", name="Projects").click()
    expect(page.get_by_role("heading", name=area_text("projects", "projectTexts.none"))).to_be_visible()
    assert_accessible(seat)
    press(page, "Create project shop")
    graph = page.get_by_role("region", name="Services and their bindings")
    app, database = graph.get_by_role("listitem").first, graph.get_by_role("listitem").last
    expect(app).to_contain_text("http://shop.apps.test")
    expect(app.get_by_role("link", name="shop.apps.test")).to_have_count(0)  # nothing answers there
    expect(app).to_contain_text("Uses orders")
    expect(database).to_contain_text("in another namespace")
    expect(graph.locator(".drawing > svg path")).to_have_count(1)
    expect(side.get_by_role("link", name="Healthy shop")).to_be_visible()
    assert_accessible(seat)


def _copies_it(seat: Seat) -> None:
    page = seat.page
    press(page, "Copy")
    page.get_by_label("Copy the data").check()
    expect(page.get_by_role("dialog").get_by_role("status")).to_contain_text("has a backup")
    expect(page.get_by_role("dialog").get_by_role("button", name="Copy", exact=True)).to_be_disabled()
    page.get_by_label("Copy the data").uncheck()
    page.get_by_text("Advanced", exact=True).click()
    expect(page.get_by_role("dialog").get_by_role("button", name="Copy", exact=True)).to_be_enabled()
    expect(page.get_by_role("region", name="What is installed").get_by_role("listitem")).to_contain_text(
        ["orders", "shop"]
    )
    assert_accessible(seat)
    press(page, "Copy")
    page.wait_for_url("**/projects/shop/staging")
    expect(page.get_by_role("link", name="View operation")).to_be_visible()
    assert_accessible(seat)
    expect(page.get_by_role("link", name="View operation")).to_have_count(0, timeout=WAIT)
    expect(page.get_by_role("link", name="Healthy staging")).to_have_attribute("aria-current", "page")


def _promotes_another_commit(seat: Seat, api: Api) -> None:
    page, staged = seat.page, app_of(api, "staging")
    api.finished(api.call("PATCH", f"services/{staged['id']}/", {"values": {"source": {"git": {"ref": "next"}}}}))
    commit = app_of(api, "staging")["commit"]
    assert commit != app_of(api, "production")["commit"]
    page.get_by_role("main").get_by_role("link", name="shop", exact=True).click()
    expect(page.get_by_role("main")).to_contain_text("copy in shop / staging")
    page.get_by_role("link", name="shop / staging").click()
    press(page, "Promote")
    expect(page.get_by_role("dialog")).to_contain_text(commit[:7])
    assert_accessible(seat)
    press(page, "Promote to production")
    page.wait_for_url("**/projects/shop/production")
    assert app_of(api, "production")["commit"] == commit
    expect(page.get_by_role("region", name="Services and their bindings")).to_contain_text(commit[:7])


def _previews_a_fork(seat: Seat, api: Api) -> None:
    page = seat.page
    press(page, "Turn on previews")
    expect(page.get_by_role("region", name="What each preview gets")).to_contain_text("orders")
    assert_accessible(seat)
    press(page, "Turn on")
    expect(page.get_by_role("dialog")).to_have_count(0)
    press(page, "Show the secret")
    url, secret = (page.get_by_role("group", name=f"the webhook {part}").inner_text() for part in ("URL", "secret"))
    body = json.dumps(github_event(is_fork=True)).encode()
    signature = "sha256=" + hmac.new(secret.encode(), body, "sha256").hexdigest()
    headers = {"X-Hub-Signature-256": signature, "Content-Type": "application/json"}
    assert api.client.post(url[url.index("/api/") :], content=body, headers=headers).json()["preview"]
    page.get_by_role("button", name="Allow #").click()
    expect(page.get_by_role("dialog")).to_contain_text(area_text("projects", "projectTexts.forkRuns"))
    assert_accessible(seat)
    page.get_by_role("dialog").get_by_role("button", name="Allow").click()
    page.get_by_role("link", name="Open pr-").wait_for()
    assert_accessible(seat)
    page.get_by_role("link", name="Open pr-").click()
    expect(page.get_by_role("region", name="Pull request")).to_contain_text("without secrets and data")
    assert_accessible(seat)


def _removes_the_copy(seat: Seat, api: Api) -> None:
    page = seat.page
    tabs = page.get_by_role("navigation", name="Environments")
    tabs.get_by_role("link", name="staging").click()
    expect(page.get_by_role("main")).to_contain_text("shop-staging")
    choose(page, "Remove with all data")
    page.get_by_label("to confirm").fill("staging")
    press(page, "Remove")
    page.wait_for_url("**/projects/shop", timeout=WAIT)
    expect(tabs.get_by_role("link", name="staging")).to_have_count(0)
    assert "shop-staging" not in {
        one["namespace"] for one in api.call("GET", f"organizations/{ORG}/services/")["results"]
    }


def test_a_project_is_created_copied_promoted_and_previewed(sit: Callable[..., Seat], api: Api) -> None:
    cluster = api.practice(api.organization(ORG), "playground")
    for package, name, values in (("postgresql", "orders", {}), ("webapp", "shop", APP)):
        body = {"package": package, "name": name, "cluster": cluster, "values": values}
        assert api.finished(api.call("POST", f"organizations/{ORG}/services/", body))["state"] == "succeeded"
    seat = sit()
    _creates_it_from_the_offer(seat)
    _copies_it(seat)
    _promotes_another_commit(seat, api)
    _previews_a_fork(seat, api)
    _removes_the_copy(seat, api)
    card = seat.open(f"/o/{ORG}").get_by_role("region", name="Projects")
    expect(card).to_contain_text(f"Deployed {app_of(api, 'production')['commit'][:7]}")
    assert_accessible(seat)
    assert seat.faults() == []
