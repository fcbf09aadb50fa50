"""An app goes from New to its deployments, with variables and secrets, in the browser."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import pytest
import yaml
from playwright.sync_api import expect

from tests.browser.steps import assert_accessible, new, succeeded
from tests.support.browser import Seat, open_advanced, open_tab
from tests.support.build_sources import serving_sources

pytestmark = pytest.mark.release("browser")

SECRET = "canary-of-the-form"


@pytest.fixture(scope="module")
def org(api: Any) -> str:
    """Return an organization with a practice cluster."""
    slug: str = api.organization("apps")
    api.practice(slug, "playground")
    return slug


def test_an_app_from_git_is_deployed_again_and_rolled_back(sit: Callable[..., Seat], api: Any, org: str) -> None:
    seat = sit()
    new(page := seat.open(f"/o/{org}"), "From git")
    expect(page.get_by_text("Enter a repository or an image.")).to_be_visible()
    assert_accessible(seat)
    page.get_by_label("Repository URL").fill("https://git.test/acme/shop.git")
    expect(page.get_by_label("Service name")).to_have_value("shop")
    page.get_by_role("button", name="Install", exact=True).click()
    service = succeeded(page, api)

    assert api.call("GET", f"services/{service}/")["namespace"] == "shop"
    open_tab(seat.open(f"/o/{org}/services/{service}"), "Deployments")
    page.get_by_role("button", name="Deploy the latest commit").click()
    expect(page.get_by_role("row").filter(has_text="#2")).to_contain_text("Live")
    lines = api.call("GET", f"services/{service}/deployments/2/log/")["lines"]
    expect(page.get_by_role("log")).to_have_text("\n".join(lines))
    page.get_by_label("Accept a webhook").click()
    page.get_by_role("button", name="Show the secret").click()
    expect(
        page.get_by_text(api.call("POST", f"services/{service}/deploy-on-push/secret/", {})["secret"])
    ).to_be_visible()
    assert_accessible(seat)

    page.get_by_role("button", name="Roll back to revision 1").click()
    page.get_by_role("dialog").get_by_role("button", name="Roll back").click()
    succeeded(page, api)
    page.go_back()
    expect(page.get_by_role("row").filter(has_text="Roll back to revision 1")).to_contain_text("Live")
    assert api.call("GET", f"services/{service}/deployments/")["results"][1]["state"] == "live"
    assert seat.faults() == []


def test_the_plan_is_shown_first_and_the_app_gets_its_variables_and_a_url(sit, api: Any, tmp_path) -> None:
    cluster = api.practice(org := api.organization("planned"), "playground")
    seat = sit()
    page = seat.open(f"/o/{org}/clusters/{cluster}/settings")
    page.get_by_role("button", name="Set the domain").click()
    page.get_by_label("Domain", exact=True).fill("*.apps.test")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("http://NAME.apps.test")).to_be_visible()
    with serving_sources(tmp_path, "127.0.0.1") as sources:
        wanted = json.dumps({"env": {"KEY": {"generator": "secret"}, "MODE": {"value": "fast"}}})
        sources.commit("shop", {"requirements.txt": "psycopg2", "app.py": "app = Flask(1)", "app.json": wanted})
        sources.commit("rust", {"Cargo.toml": ""})
        new(page, "From git")
        plan = page.get_by_role("region", name="Build plan")
        for name, text in (("rust", "This is Rust"), ("shop", "gunicorn app:app")):
            page.get_by_label("Repository URL").fill(sources.url(name))
            page.get_by_label("Repository URL").blur()
            expect(plan).to_contain_text(text)
            expect(page.get_by_text("The build may fail")).to_have_count(int(name == "rust"))
            assert_accessible(seat)
        plan.get_by_role("button", name="Add the variables").click()
        expect(plan).not_to_contain_text("asks for")
        expect(page.get_by_label("Give it a URL below apps.test")).to_be_checked()
        page.get_by_role("button", name="Install", exact=True).click()
        values = api.call("GET", f"services/{succeeded(page, api)}/values/")["values"]
    assert (values["env"], list(values["secrets"])) == ({"MODE": "fast"}, ["KEY"])
    assert values["ingress"]["host"].endswith(".apps.test") and seat.faults() == []


def test_an_app_from_an_image_is_installed_with_its_secrets(sit: Callable[..., Seat], api: Any, org: str) -> None:
    def add(field: str, text: str) -> None:
        page.get_by_label(field, exact=True).fill(text)
        page.keyboard.press("Enter")

    seat = sit()
    new(page := seat.open(f"/o/{org}"), "From git")
    page.get_by_label("Repository URL").fill("https://git.test/acme/other.git")
    new(page, "From an image")
    page.get_by_label("Image reference").press_sequentially("images.test/acme/mail:1.4")
    open_advanced(page)
    add("Variables", "DEBUG=no")
    add("Variables", f"SMTP_PASSWORD={SECRET}")
    for name in ("KEPT", "REMOVED"):
        add("Secrets", f"{name}={SECRET}-{name}")
    page.get_by_role("button", name="Remove REMOVED").click()
    page.evaluate("scrollTo(0, document.body.scrollHeight)")  # else the bar at the bottom covers a field
    assert_accessible(seat)
    assert f"{SECRET}-" not in page.inner_text("body") + page.evaluate("JSON.stringify(sessionStorage)")
    page.get_by_role("button", name="Install", exact=True).click()
    service = succeeded(page, api)
    shown = api.call("GET", f"services/{service}/values/")
    assert SECRET not in str(shown) and "source" not in shown["values"]
    assert shown["values"]["image"] == {"registry": "images.test", "repository": "acme/mail", "tag": "1.4"}
    merged = yaml.safe_load(shown["merged_yaml"])
    assert (merged["env"], merged["secrets"].keys()) == ({"DEBUG": "no", "SMTP_PASSWORD": "••••"}, {"KEPT"})
    assert seat.faults() == []


def test_the_registry_is_set_and_its_password_is_kept(sit: Callable[..., Seat], api: Any) -> None:
    org, seat = api.organization("own-registry"), sit()
    page = seat.open(f"/o/{org}/settings/repositories")
    first = {"User": "ci", "Password or token": SECRET, "Variables of every build": "A=1\nB=2"}
    first |= {
        "Proxy": "http://me:hush@proxy.test:3128",
        "Host": "mirror.test",
        "Registry user": "ro",
        "Registry password": SECRET,
    }
    for registry, fields in (("images.test/a", first), ("images.test/b", {"Variables of every build": "B"})):
        page.get_by_role("button", name="Build settings").click()
        if "Host" in fields:
            page.get_by_role("button", name="Add a login").click()
        for label, text in {"Registry": registry, **fields}.items():
            page.get_by_label(label, exact=True).fill(text)
        assert_accessible(seat)
        page.get_by_role("button", name="Save").click()
        expect(page.get_by_text(f"Built images go to {registry}.")).to_be_visible()
    saved = api.call("GET", f"organizations/{org}/build-settings/")
    assert (saved["has_password"], saved["variable_names"]) == (True, ["B"])
    assert saved["has_proxy_login"] and saved["pull_logins"] == [{"host": "mirror.test", "username": "ro"}]
