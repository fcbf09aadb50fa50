"""From the sign-in to an app with its database, and installs into a project's environment."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.browser.steps import assert_accessible, new, succeeded
from tests.support.browser import Seat, open_advanced, open_tab, sign_in
from tests.support.build_sources import serving_sources

pytestmark = pytest.mark.release("browser")

FILES = {"requirements.txt": "psycopg2", "app.py": "app = Flask(1)"}
# Reports each click, and the label of each field that is typed in.
COUNT = """
addEventListener('pointerdown', () => window.did('click'), true)
addEventListener('input', ({ target }) => {
  if (!['checkbox', 'radio'].includes(target.type)) window.did(target.labels[0].textContent.trim())
}, true)
"""


@pytest.fixture
def repository(tmp_path: Any) -> Iterator[str]:
    """Return the URL of a Flask app that needs PostgreSQL."""
    with serving_sources(tmp_path, "127.0.0.1") as sources:
        sources.commit("shop", FILES)
        yield sources.url("shop")


def install(page: Page, api: Any) -> str:
    """Submit the install form; return the service once it is installed."""
    page.get_by_role("button", name="Install", exact=True).click()
    return succeeded(page, api)


def bound_to(api: Any, service: str) -> dict[str, str]:
    """Return the bindings among a service's own values."""
    return dict(api.call("GET", f"services/{service}/values/")["values"].get("bindings", {}))


def test_an_app_gets_a_database_backups_and_a_page_in_twelve_clicks_and_one_address(sit, api: Any, repository) -> None:
    api.practice(org := api.organization("first-app"), "playground")
    seat, done = sit(state=None), list[str]()
    seat.page.expose_binding("did", lambda _source, what: done.append(what))
    seat.page.add_init_script(COUNT)
    sign_in(page := seat.open(f"/o/{org}"))
    new(page, "From git")
    expect(page.get_by_role("heading", level=1)).to_have_text("Deploy from git")
    expect(page.locator("#install").get_by_role("textbox")).to_have_count(2)
    page.get_by_label("Repository URL").click()
    page.get_by_label("Repository URL").fill(repository)
    expect(page.get_by_label("Add PostgreSQL")).to_be_checked()
    assert_accessible(seat)
    page.get_by_role("button", name="Use a simulated store").click()
    app = install(page, api)
    expect(page.get_by_role("link", name="Open", exact=True)).to_be_visible()
    assert done.count("click") == 6 and set(done) == {"click", "Email", "Password", "Repository URL"}

    [project] = api.call("GET", f"organizations/{org}/projects/")["results"]
    services = api.call("GET", f"environments/{project['environments'][0]['id']}/")["services"]
    by_name = {one["name"]: one for one in services}
    assert (project["name"], by_name.keys()) == ("shop", {"shop", "shop-database"})
    assert by_name["shop"]["bound_to"] == [database := by_name["shop-database"]["id"]]
    assert api.call("GET", f"services/{database}/volume-backups/")["status"]["state"] == "on"

    api.finished(api.call("PATCH", f"services/{app}/", {"values": {"env": {"LEVEL": "info"}}}))
    seat.open(f"/o/{org}/services/{app}")
    done.clear()
    open_tab(page, "Variables")
    page.get_by_role("button", name="Edit LEVEL").click()
    page.keyboard.press("Control+a")
    page.keyboard.type("debug")
    with page.expect_response(lambda one: one.request.method == "PATCH") as answer:
        page.get_by_role("button", name="Save").click()
    assert api.finished(answer.value.json())["state"] == "succeeded"
    assert (api.call("GET", f"services/{app}/values/")["values"]["env"], done.count("click")) == ({"LEVEL": "debug"}, 3)
    assert seat.faults() == []


def test_services_are_installed_into_an_environment_and_bound(sit: Callable[..., Seat], api: Any) -> None:
    cluster = api.practice(org := api.organization("environments"), "playground")
    project = api.call("POST", f"organizations/{org}/projects/", {"name": "shop", "cluster": cluster})
    seat = sit()
    page = seat.open(f"/o/{org}/catalogue/postgresql/install?name=orders")
    page.get_by_label("Environment").select_option(label="shop / production")
    assert_accessible(seat)
    install(page, api)

    environment = project["environments"][0]["id"]
    seat.open(f"/o/{org}/catalogue/webapp/install?source=image&environment={environment}")
    page.get_by_label("Image reference").fill("images.test/acme/web:1")
    expect(page.get_by_role("group", name="Where")).to_contain_text("shop / production")
    expect(page.get_by_label("Bind it to orders")).to_be_checked()
    expect(page.get_by_label("Make it a new project")).to_have_count(0)
    assert_accessible(seat)
    app = install(page, api)
    assert bound_to(api, app) == {"database": "orders-binding"}

    seat.open(f"/o/{org}/catalogue?environment={environment}&bind={app}")
    expect(page.get_by_role("main").get_by_text("shop / production")).to_be_visible()
    expect(page.get_by_role("main").get_by_role("heading", level=3).first).to_have_text("PostgreSQL")
    assert_accessible(seat)
    page.get_by_role("main").get_by_role("link", name="Valkey").click()
    page.get_by_role("link", name="Install Valkey").click()
    page.get_by_label("Service name").fill("sessions")
    expect(page.get_by_label("Bind web to it")).to_be_checked()
    cache = install(page, api)
    assert api.finished(api.call("GET", f"services/{app}/")["operation"])["state"] == "succeeded"
    assert bound_to(api, app) == {"database": "orders-binding", "cache": "sessions-binding"}
    assert api.call("GET", f"services/{cache}/")["namespace"] == "shop" and seat.faults() == []


def test_the_autoscaler_of_a_chart_is_in_the_form_only_where_it_is_on(sit: Callable[..., Seat], api: Any) -> None:
    page = sit().open(f"/o/{api.organization('one-control')}/catalogue/webapp/install")
    open_advanced(page)
    page.locator("summary", has_text="Size").click()
    switch = page.get_by_label("Autoscaling")
    expect(page.get_by_label("Replicas", exact=True)).to_be_visible()
    expect(switch).to_have_count(0)
    page.get_by_role("radio", name="Large").check()
    switch.click()
    expect(switch).not_to_be_checked()
    expect(page.get_by_label("Replicas", exact=True)).to_be_visible()
