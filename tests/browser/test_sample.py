"""The first ten minutes: the sample project, and a member who is limited to its environment."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.accounts import FIRST, press
from tests.browser.conftest import Api
from tests.support.browser import Seat, open_tab
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("browser")

SERVICES = {
    "web",
    "orders",
    "cache",
    "events",
    "clickstream",
    "visits",
    "recommender",
    "mlflow",
    "experiments",
    "files",
}
LONG = 300_000
LEO = "leo@sample.example"


def assert_accessible(taken: Seat) -> None:
    taken.page.locator("h1").wait_for()
    taken.settle()
    assert [*taken.violations("light"), *taken.violations("dark"), *taken.faults()] == []


def services(api: Api, org: str) -> dict[str, dict]:
    return {one["name"]: one for one in api.call("GET", f"organizations/{org}/services/?state=present")["results"]}


def check_the_managed_service(taken: Seat, api: Api, org: str) -> None:
    """Open both sides from the project, in the app that was loaded before the provider existed."""
    page = taken.page
    for side in ("customer", "provider"):
        page.get_by_role("link", name=f"Managed service: {side}'s view").click()
        expect(page.get_by_role("main")).to_contain_text("Simulated maintenance")
        assert_accessible(taken)
        page.go_back()
    provider = api.call("GET", f"organizations/{org}/sample/")["grant"]["provider"]
    assert api.call("GET", f"providers/{provider}/packages/valkey/")["listing"] == "organization"
    assert not api.call("GET", "providers/anywhere/packages/valkey/management/")["is_offered"]


def check_the_app(taken: Seat, api: Api, org: str, app: str) -> None:
    main = taken.open(f"/o/{org}/services/{app}").get_by_role("main")
    expect(main).to_contain_text(re.compile(r"http://shop\.example/? simulated"))
    expect(main.get_by_role("link", name=re.compile("shop.example"))).to_have_count(0)
    expect(main.get_by_role("link", name="Connect a real cluster")).to_be_visible()
    deployments = api.call("GET", f"services/{app}/deployments/")["results"]
    assert [one["state"] for one in deployments] == ["live", "superseded"]
    expect(main).to_contain_text(deployments[0]["commit"][:7])


def check_the_topics(taken: Seat, api: Api, org: str, kafka: str) -> None:
    def ask(path: str, **body: object) -> str:
        state: str = api.finished(api.call("POST", f"services/{kafka}/{path}/", body))["state"]
        return state

    def topics() -> dict[str, list[str]]:
        rows = api.call("GET", f"services/{kafka}/reports/databases/")["rows"]
        return {row["cells"][0]: row["cells"][1:] for row in rows}

    main = taken.open(f"/o/{org}/services/{kafka}/access").get_by_role("main")
    for text in ("analytics", "cleanup.policy=compact", "These topics are simulated"):
        expect(main).to_contain_text(text)
    assert_accessible(taken)
    assert (ask("topics", name="clicks"), ask("change-topic", name="clicks", partitions=2)) == ("failed", "failed")
    assert ask("topics", name="refunds", settings={"flush.ms": "5"}) == "succeeded"
    assert ask("change-topic", name="refunds", partitions=4, settings={"flush.ms": None}) == "succeeded"
    assert (topics()["refunds"], topics()["clicks"]) == (["4", "1", ""], ["6", "1", "retention.ms=86400000"])
    assert ask("delete-topic", name="refunds", confirm="refunds") == "succeeded"
    assert list(topics()) == ["clicks", "orders", "products"]
    reset = {"name": "clicks", "group": "analytics", "to": "earliest"}
    assert "have no records" in api.client.post(f"/api/v1/services/{kafka}/reset-offsets/", json=reset).json()["detail"]


def test_the_sample_is_created_explored_and_removed(sit: Callable[..., Seat], api: Api) -> None:
    taken, org = sit(), api.organization("sample")
    page = taken.open(f"/o/{org}")
    assert_accessible(taken)
    press(page, "Try the sample project")
    page.wait_for_url("**/operations/*")
    assert api.call("POST", f"organizations/{org}/sample/", {})["id"] in page.url, "a second click joins the first"
    assert_accessible(taken)
    page.get_by_role("link", name="Open the project").click(timeout=LONG)
    expect(page.get_by_text("This sample is simulated.")).to_be_visible()
    for name in SERVICES:
        expect(page.get_by_role("main").get_by_role("link", name=re.compile(f"^{name}")).first).to_be_visible()
    assert_accessible(taken)
    assert page.locator(".graph-scroll").evaluate("one => one.scrollWidth - one.clientWidth") == 0
    found = services(api, org)
    assert api.call("GET", f"services/{found['orders']['id']}/volume-backups/")["results"]
    assert api.call("GET", f"organizations/{org}/backup-storage/")["bucket"] == ""

    check_the_managed_service(taken, api, org)
    check_the_app(taken, api, org, found["web"]["id"])
    check_the_topics(taken, api, org, found["events"]["id"])

    taken.open(f"/o/{org}/projects/sample").get_by_role("link", name="Review the waiting model").click()
    page.get_by_role("button", name=re.compile("^Approve")).click()
    page.get_by_role("dialog").get_by_role("button", name="Approve", exact=True).click()
    versions = f"services/{found['recommender']['id']}/model-versions/"
    wait_for(lambda: api.call("GET", versions)["results"][0]["stage"] == "live", "the version is live", 90)
    assert_accessible(taken)
    page.get_by_role("link", name="Change the rules").click()
    rules = page.locator("details[open] > summary").filter(has_text="Promotion rules")
    expect(rules).to_be_focused()
    expect(rules).to_be_in_viewport()
    taken.open(f"/o/{org}/services/{found['orders']['id']}/backups").get_by_text("Simulated, like").wait_for()
    assert_accessible(taken)
    taken.open(f"/o/{org}/services/{found['orders']['id']}/metrics")
    assert_accessible(taken)
    taken.open(f"/o/{org}")
    assert_accessible(taken)

    assert api.finished(api.call("POST", f"organizations/{org}/sample/", {}))["state"] == "succeeded"
    assert {name: one["id"] for name, one in services(api, org).items()} == {k: v["id"] for k, v in found.items()}
    press(taken.open(f"/o/{org}/projects/sample"), "Remove the sample")
    expect(page.get_by_role("dialog")).to_contain_text("also those that you have added")
    press(page, "Remove")
    page.get_by_role("main").get_by_role("link", name="Home").click()
    expect(page.get_by_role("button", name="Try the sample project")).to_be_visible()
    assert_accessible(taken)
    for rows in ("clusters/", "projects/", "services/?state=present", "volumes/", "backups/"):
        assert api.call("GET", f"organizations/{org}/{rows}")["results"] == [], rows
    assert [one for one in api.call("GET", "providers/")["results"] if one["organization"] == org] == []


def problems(taken: Seat, page: Page) -> list[str]:
    taken.settle()
    return page.locator("section.problem").or_(page.get_by_text("You are limited to")).all_inner_texts()


def test_a_limited_member_works_in_their_environment(sit: Callable[..., Seat], api: Api) -> None:
    owner, leo, org = sit(), sit(state=None), api.organization("limited")
    cluster = api.practice(org, "try")
    project = api.call("POST", f"organizations/{org}/projects/", {"name": "shop", "cluster": cluster})
    api.call("POST", f"projects/{project['id']}/environments/", {"name": "staging", "cluster": cluster})
    body = {"package": "valkey", "name": "secret", "cluster": cluster, "namespace": "shop"}
    outside = api.call("POST", f"organizations/{org}/services/", body)["subject"]["id"]
    api.call("POST", f"organizations/{org}/members/", {"email": LEO, "role": "member", "password": FIRST})
    access = owner.open(f"/o/{org}/settings/members").get_by_label(f"Access of {LEO}")
    access.select_option("shop/staging")
    wait_for(lambda: api.call("GET", f"organizations/{org}/members/")["results"][-1]["limit"], "the limit")
    assert_accessible(owner)

    page = leo.open(f"/o/{org}")
    press(page, "Sign in", Email=LEO, Password=FIRST)
    page.wait_for_url("**/projects/shop/staging")
    side = page.get_by_role("navigation", name="Main", exact=True)
    expect(side.get_by_role("link", name=re.compile("Clusters|Inbox|Backups|Settings|Usage"))).to_have_count(0)
    assert_accessible(leo)
    leo.open(f"/o/{org}/catalogue/postgresql/install")
    expect(page.get_by_role("main")).to_contain_text("shop / staging")
    assert problems(leo, page) == []
    assert_accessible(leo)
    page.get_by_role("button", name=re.compile("^Install")).click()
    page.get_by_role("main").get_by_role("link", name="Connect", exact=True).click()
    page.wait_for_url("**/services/*/connect")
    assert_accessible(leo)
    for tab in page.get_by_role("navigation", name="Service", exact=True).get_by_role("link").all_inner_texts():
        open_tab(page, tab)
        assert problems(leo, page) == [], tab
    for section in page.get_by_role("navigation", name="Service settings").get_by_role("link").all():
        section.click()
        assert problems(leo, page) == [], page.url
    for path in ("services", "stacks", "catalogue", "import", "activity/operations", "inbox/approvals"):
        assert problems(leo, leo.open(f"/o/{org}/{path}")) == [], path
        expect(page.get_by_role("main").get_by_role("link", name="secret")).to_have_count(0)

    page.keyboard.press("Control+k")
    page.get_by_role("dialog").get_by_role("combobox").fill("s")
    expect(page.get_by_role("option", name=re.compile("^Services"))).to_be_visible()
    expect(page.get_by_role("option", name=re.compile("Settings|Service accounts"))).to_have_count(0)
    leo.open(f"/o/{org}/clusters").get_by_role("heading", name="You are limited to shop/staging").wait_for()
    assert_accessible(leo)
    assert page.request.get(f"{leo.address}/api/v1/services/{outside}/").status == 404
