"""Tests of how the browser shows failures and the actions it offers to recover."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import expect

from anywhere.accounts.errors import invalid_credentials
from anywhere.kubernetes.health import images
from anywhere.launcher.paths import ROOT
from services.core.errors import service_name_taken
from services.core.operations.failures import revision_applied
from tests.support.browser import Seat, open_advanced
from tests.support.waiting import wait_for
from tests.support.wording import ANY, area_text, exported, like, operation_title, shared

pytestmark = pytest.mark.release("browser")

PATIENT = 60_000


@pytest.fixture(scope="module")
def org(api: Any) -> str:
    """Return an organization with a practice cluster."""
    return str(api.organization("failures"))


@pytest.fixture(scope="module")
def cluster(api: Any, org: str) -> str:
    """Return its practice cluster."""
    return str(api.practice(org, "rehearsal"))


def test_a_wrong_password_shows_an_error_message(sit: Callable[..., Seat]) -> None:
    page = sit(state=None).open("/")
    page.get_by_label("Email").fill("stranger@example.com")
    page.get_by_role("button", name="Sign in").click()
    expect(page.get_by_label("Password")).to_have_attribute("aria-invalid", "true")
    expect(page.get_by_text(area_text("auth", "authTexts.noPassword"))).to_be_visible()
    page.get_by_label("Password").fill("not-the-password")
    page.get_by_role("button", name="Sign in").click()
    refusal = invalid_credentials()
    expect(page.get_by_role("alert").locator("p")).to_have_text([refusal.title, refusal.detail], timeout=PATIENT)
    expect(page.get_by_label("Password")).to_be_focused()


def test_a_failed_install_names_its_cause_and_a_retry_fixes_it(
    sit: Callable[..., Seat], api: Any, org: str, cluster: str
) -> None:
    seat = sit()
    page = seat.open(f"/o/{org}/clusters/{cluster}")
    broken = page.get_by_role("radio", name=area_text("clusters", "clusterTexts.imagesFail"))
    broken.click()
    expect(broken).to_be_checked(timeout=PATIENT)
    failed = api.install(org, "valkey", "sessions", cluster)
    page = seat.open(f"/o/{org}/operations/{failed['id']}")
    heading = page.get_by_role("heading", level=1)
    expect(heading).to_have_text(operation_title("install", "sessions", "failed", applied=True), timeout=PATIENT)
    error = api.finished(failed)["error"]
    code, cause, _ = images.read(f"{ANY}python{ANY}", "ErrImagePull", "not found")  # it signs the certificate first
    assert error["code"] == code == "image.not_found"
    expect(page.locator(".cause h2")).to_have_text(re.compile(f"^{like(cause).pattern}$"))
    assert [way["action"] for way in error["next"]] == ["change", "retry", "uninstall"]
    ways = page.locator(".ways > li")
    expect(ways).to_contain_text([way["title"] for way in error["next"]])
    message = page.locator("details", has_text=area_text("operations", "operationTexts.clusterMessage"))
    expect(message).to_contain_text("Pod sessions-0")

    api.behave(cluster, fail=None)
    service = f"services/{failed['subject']['id']}/"
    wait_for(lambda: api.call("GET", service)["health"]["verdict"] == "healthy", "the pod finds its image", 60)
    page.get_by_role("button", name="Retry").click()
    page.wait_for_url(lambda url: failed["id"] not in url and "/operations/" in url)
    expect(page.get_by_role("heading", level=1)).to_have_text(operation_title("retry", "sessions"), timeout=PATIENT)
    assert seat.troubles == []


def test_a_wrong_value_is_shown_at_its_field(sit: Callable[..., Seat], org: str, cluster: str) -> None:
    seat = sit()
    page = seat.open(f"/o/{org}/catalogue/postgresql/install")
    page.get_by_role("radio", name=re.compile("^rehearsal")).wait_for()
    open_advanced(page)
    field = page.get_by_label("Database", exact=True)
    field.fill("Not A Name")
    expect(field).to_have_attribute("aria-invalid", "true", timeout=PATIENT)
    wrong = page.locator(".field.err", has=page.get_by_label("Database", exact=True))
    schema = json.loads((ROOT / "helm-charts" / "postgresql" / "values.schema.json").read_text())
    rule = schema["properties"]["auth"]["properties"]["database"]["else"]["const"]
    expect(wrong.locator(".help")).to_contain_text(exported("lib/form/texts", "formTexts.mustBe", rule))
    install = page.get_by_role("button", name="Install", exact=True)
    expect(install).to_be_disabled()
    expect(page.locator("#why-not")).to_have_text(area_text("install", "installTexts.invalidValues"))
    field.fill("a_name")
    expect(wrong).to_have_count(0)
    expect(install).to_be_enabled(timeout=PATIENT)
    assert seat.faults() == []


def test_a_name_that_is_taken_is_shown_as_one_types(sit: Callable[..., Seat], api: Any, org: str, cluster: str) -> None:
    api.finished(api.install(org, "valkey", "taken", cluster))
    page = sit().open(f"/o/{org}/catalogue/valkey/install")
    where = page.get_by_role("radio", name=re.compile("^rehearsal"))
    where.wait_for(timeout=PATIENT)
    where.check(force=True)
    name = page.get_by_label("Service name")
    name.fill("taken")
    expect(name).to_have_attribute("aria-invalid", "true", timeout=PATIENT)
    expect(page.get_by_role("button", name="Install", exact=True)).to_be_disabled()
    expect(page.locator("#why-not")).to_have_text(service_name_taken("taken", "taken", "rehearsal").detail)


def test_a_running_install_is_cancelled_and_says_what_is_left(
    sit: Callable[..., Seat], api: Any, org: str, cluster: str
) -> None:
    api.behave(cluster, ready_seconds=90)
    running = api.install(org, "valkey", "stopped", cluster)
    seat = sit()
    page = seat.open(f"/o/{org}/operations/{running['id']}")
    expect(page.locator(".steps > li.now")).to_contain_text("0 of 1", timeout=PATIENT)
    page.get_by_role("button", name="Cancel", exact=True).click()
    page.get_by_role("dialog").get_by_role("button", name="Cancel operation").click()
    expect(page.get_by_role("heading", level=1)).to_have_text(
        operation_title("install", "stopped", "cancelled", applied=True), timeout=PATIENT
    )
    expect(page.get_by_role("main").get_by_text(shared("cancelled"), exact=True).first).to_be_visible()
    expect(page.get_by_role("main")).to_contain_text(revision_applied(1, "stopped"))
    api.behave(cluster, ready_seconds=1)
    assert seat.troubles == []


def test_after_a_failed_change_the_header_says_what_runs_and_offers_a_rollback(
    sit: Callable[..., Seat], api: Any, org: str
) -> None:
    cluster = api.practice(org, "changes")
    service = api.finished(api.install(org, "postgresql", "orders", cluster))["subject"]["id"]
    api.behave(cluster, fail="image_pull")
    failed = api.finished(api.call("PATCH", f"services/{service}/", {"values": {"replicas": 2}}))
    seat = sit()
    page = seat.open(f"/o/{org}/services/{service}")
    main = page.get_by_role("main")
    expect(main).to_contain_text(re.compile("Small, 1 server · package [^ ]+ · requested: 2 servers"), timeout=PATIENT)
    expect(main.get_by_text(failed["error"]["title"])).to_have_count(1)
    note = page.get_by_role("region", name=operation_title("change", "orders", "failed", applied=failed["applied"]))
    expect(note.locator(".btn")).to_have_text(["Retry", "Roll back", "View details"])

    note.get_by_role("link", name="View details").click()
    expect(page.locator(".ways > li .btn")).to_contain_text(["Retry", "Roll back", "Change values", "without hooks"])
    expect(page.locator(".cause, .steps").get_by_text(failed["error"]["title"])).to_have_count(1)
    seat.open(f"/o/{org}/services/{service}/activity")
    expect(page.get_by_role("row").filter(has_text="Current").get_by_role("button")).to_have_text("Roll back to this")
    seat.open(f"/o/{org}/services/{service}")

    api.behave(cluster, fail=None)
    note.get_by_role("button", name="Roll back").click()
    page.get_by_role("dialog").get_by_role("button", name="Roll back").click()
    expect(page.get_by_role("heading", level=1)).to_have_text(operation_title("rollback", "orders"), timeout=PATIENT)
    seat.open(f"/o/{org}/services/{service}")
    expect(main).to_contain_text("Small, 1 server")
    expect(main).not_to_contain_text("requested:")
    assert seat.troubles == []
