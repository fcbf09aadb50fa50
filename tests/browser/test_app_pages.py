"""The pages of an app, a job and a model on a practice cluster."""

from __future__ import annotations

import re
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.steps import assert_accessible
from tests.support.browser import open_tab
from tests.support.command_line import CommandLine
from tests.support.portal import EMAIL, PASSWORD

pytestmark = pytest.mark.release("browser")

SECRET = "canary-of-the-table"
IMAGE = {"image": {"registry": "images.test", "repository": "acme/shop", "tag": "1.4"}}
VOLUME_AND_CRON = {"persistence": {"enabled": True}, "cron": [{"name": "a", "schedule": "0 3 * * *", "command": "a"}]}
COMMON = ["Metrics", "Logs", "Settings"]


class Place:
    """An organization with a practice cluster."""

    def __init__(self, api: Any, name: str) -> None:
        self.api, self.org = api, api.organization(name)
        self.cluster = api.practice(self.org, "playground")

    def install(self, package: str, name: str, values: dict[str, Any]) -> tuple[str, str]:
        """Return the service's path in the browser and in the API."""
        body = {"package": package, "name": name, "cluster": self.cluster, "values": values}
        done = self.api.finished(self.api.call("POST", f"organizations/{self.org}/services/", body))
        assert done["state"] == "succeeded", done["error"]
        return f"/o/{self.org}/services/{done['subject']['id']}", f"services/{done['subject']['id']}/"

    def change(self, service: str, values: dict[str, Any]) -> Any:
        """Patch the values, and return the operation once it has ended."""
        return self.api.finished(self.api.call("PATCH", service, {"values": values}))

    def saved(self, page: Page, service: str) -> Any:
        """Wait for the dialog to close and its change to succeed; return the values."""
        expect(page.get_by_role("dialog")).to_have_count(0)
        assert self.api.finished(self.api.call("GET", service)["operation"])["state"] == "succeeded"
        return self.api.call("GET", f"{service}values/")["values"]


@pytest.fixture(scope="module")
def place(api: Any) -> Place:
    return Place(api, "app-pages")


def tabs(page: Page) -> Locator:
    return page.get_by_role("navigation", name="Service", exact=True).get_by_role("link")


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def test_an_app_shows_its_url_commit_and_database_and_a_change_is_rolled_back(sit, place, portal, tmp_path) -> None:
    place.install("postgresql", "orders", {})
    path, service = place.install("webapp", "shop", {
        "source": {"git": {"url": "https://git.test/acme/shop.git"}}, "bindings": {"database": "orders-binding.orders"},
        "ingress": {"enabled": True, "host": "shop.apps.test"}, "secrets": {"KEY": SECRET},
        "env": {"LEVEL": "info", "DB": "${PGHOST}:${NOPE}", "NOTE": "<b>one</b>\n" + "long" * 60},
    })  # fmt: skip
    seat = sit()
    page = seat.open(path)
    expect(tabs(page)).to_have_text(["Overview", "Deployments", "Variables", *COMMON])
    card = page.get_by_role("region", name="App", exact=True)
    [build] = place.api.call("GET", f"{service}deployments/")["results"]
    expect(card).to_contain_text(re.compile(r"http://shop\.apps\.test/\s*simulated"))
    for name in (build["commit"][:7], "orders"):
        expect(card.get_by_role("link", name=name)).to_be_visible()
    assert_accessible(seat)

    open_tab(page, "Variables")
    row = page.get_by_role("row").filter(has_text="PGHOST")
    expect(row).to_contain_text(re.compile(r"\$\{PGHOST\} comes from orders.*\$\{NOPE\} is not a provided"))
    expect(page.get_by_role("row").filter(has_text="NOTE")).to_contain_text("<b>one</b>")
    expect(page.get_by_role("region", name="Provided variables")).to_contain_text("DATABASE_URL")
    assert_accessible(seat)
    press(page, "Edit LEVEL")
    page.get_by_label("Value", exact=True).fill("debug")
    press(page, "Save")
    assert place.saved(page, service)["env"]["LEVEL"] == "debug"
    assert len(place.api.call("GET", f"{service}deployments/")["results"]) == 1 and SECRET not in page.content()

    open_tab(page, "Deployments")
    expect(page.get_by_role("row").nth(1)).to_contain_text(re.compile(f"Change LEVEL.*{build['commit'][:7]}.*Live"))
    expect(page.get_by_role("row").nth(2)).to_contain_text(re.compile("#1.*Superseded"))
    assert_accessible(seat)
    press(page, "Roll back to revision 1")
    press(page, "Roll back")
    assert place.saved(page, service)["env"]["LEVEL"] == "info" and seat.faults() == []

    aw = CommandLine(portal, tmp_path)
    aw.run("login", "--server", portal.address, "--email", EMAIL, "--password-stdin", stdin=PASSWORD)
    aw.env["ANYWHERE_ORGANIZATION"] = place.org
    assert re.search(r"DATABASE_URL +orders\s.*PORT +built in", aw.run("env", "list", "shop", "--provided"), re.DOTALL)
    assert re.search(r"URL +http://shop.apps.test", aw.run("services", "show", "shop"))


def test_secrets_are_added_and_removed_and_a_concurrent_change_is_shown_first(sit, place) -> None:
    path, service = place.install("webapp", "api", IMAGE)
    seat = sit()
    page = seat.open(f"{path}/variables")
    expect(page.get_by_text("No variables yet")).to_be_visible()
    assert_accessible(seat)
    press(page, "Paste a .env file")
    page.get_by_role("textbox").fill(f"MODE=fast\n{SECRET} oops")
    press(page, "Save")
    expect(page.get_by_role("alert")).to_have_text("Line 2 is not NAME=value.")
    page.get_by_role("textbox").fill(f"MODE=fast\nKEY=plain\nSMTP_PASSWORD={SECRET}")
    page.get_by_label("All are secrets").uncheck()
    press(page, "Save")
    assert place.saved(page, service)["env"].keys() == {"MODE", "KEY", "SMTP_PASSWORD"}

    press(page, "Edit KEY")
    page.get_by_role("checkbox").check()
    page.get_by_label("Value", exact=True).fill(f"{SECRET}-2")
    place.change(service, {"env": {"MODE": "slow"}})
    press(page, "Save")
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("fast → slow")
    assert_accessible(seat)
    press(page, "Apply my change to the latest values")
    values = place.saved(page, service)
    assert (values["env"]["MODE"], "KEY" in values["env"], list(values["secrets"])) == ("slow", False, ["KEY"])
    assert SECRET not in page.content()

    for name in ("SMTP_PASSWORD", "KEY"):
        press(page, f"Remove {name}")
        press(page, "Remove")
        values = place.saved(page, service)
    assert (values["env"], values.get("secrets", {})) == ({"MODE": "slow"}, {})
    seat.open(f"{path}/settings/configuration?do=change")
    expect(page.get_by_label("Start command")).to_be_attached()
    expect(page.get_by_label("MODE", exact=True)).to_have_count(0)
    assert seat.faults() == []


def test_an_app_that_crashes_is_not_blamed_on_its_package_and_runs_a_command(sit, api) -> None:
    place = Place(api, "crashing-app")
    path, service = place.install("webapp", "api", IMAGE)
    api.behave(place.cluster, fail="crash_loop")
    failed = place.change(service, {"env": {"MODE": "broken"}})
    api.behave(place.cluster, fail=None)
    seat = sit()
    page = seat.open(f"/o/{place.org}/operations/{failed['id']}")
    expect(page.get_by_text("in the code of your app")).to_be_visible()
    assert_accessible(seat)
    expect(seat.open(path).get_by_role("link", name="acme/shop:1.4")).to_be_visible()
    assert_accessible(seat)
    open_tab(page, "Deployments")
    expect(page.get_by_role("row")).to_contain_text(["State", "Failed", "Live"])
    assert_accessible(seat)

    page.get_by_role("link", name="Console").click()
    page.get_by_role("combobox", name="Console").select_option(label="One-off command")
    page.get_by_label("Command", exact=True).fill(f"migrate --key {SECRET}")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Connected to api-run-")).to_be_visible()
    page.keyboard.type("exit 3\n")
    expect(page.get_by_text("Its exit code is 3.")).to_be_visible()
    assert_accessible(seat)
    assert SECRET not in page.url and seat.faults() == []


def test_a_variable_waits_for_a_second_person(sit, api) -> None:
    place = Place(api, "guarded-app")
    path, service = place.install("webapp", "api", IMAGE)
    member = {"email": "app-second@example.com", "password": "wrong-horse-battery", "role": "member"}
    api.call("POST", f"organizations/{place.org}/members/", member)
    seat = sit()
    press(page := seat.open(f"/o/{place.org}/clusters/{place.cluster}/settings"), "Require approval")
    expect(page.get_by_role("button", name="Stop requiring approval")).to_be_visible()
    press(seat.open(f"{path}/variables"), "Add a variable")
    page.get_by_label("Name").fill("KEY")
    page.get_by_label("Value").fill(SECRET)
    page.get_by_role("checkbox").check()
    press(page, "Save")
    expect(page.get_by_role("link", name="Open the request")).to_be_visible()
    assert_accessible(seat)
    page.get_by_role("link", name="Open the request").click()
    expect(page.get_by_role("main")).to_contain_text("KEY")
    assert SECRET not in page.content() and "secrets" not in api.call("GET", f"{service}values/")["values"]


@pytest.mark.parametrize(("package", "values", "names"), [
    ("job", {**IMAGE, "schedule": {"cron": "0 3 * * *"}}, ["Runs", "Variables"]),
    ("model-server", {}, ["Overview", "Versions"]),
    ("webapp", {**IMAGE, **VOLUME_AND_CRON}, ["Overview", "Runs", "Deployments", "Variables", "Backups"]),
])  # fmt: skip
def test_the_tabs_follow_the_package_and_other_pages_keep_their_urls(sit, place, package, values, names) -> None:
    path, _ = place.install(package, f"my-{package}", values)
    seat = sit()
    page = seat.open(path)
    expect(tabs(page)).to_have_text([*names, *COMMON])
    expect(tabs(page).first).to_have_attribute("aria-current", "page")
    assert_accessible(seat)
    expect(seat.open(f"{path}?do=label").get_by_role("dialog")).to_be_visible()
    expect(tabs(seat.open(f"{path}/timeline")).filter(has_text="Activity")).to_have_attribute("aria-current", "page")
    assert seat.faults() == []
