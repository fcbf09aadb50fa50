"""Backups in the browser, on a practice cluster: from setting the storage to restoring a deleted service."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import Seat
from tests.support.waiting import wait_for
from tests.support.wording import area_text

pytestmark = pytest.mark.release("browser")
VERIFIED = re.compile(r"Passed .*: [0-9\s]+ keys")


def followed(page: Page, api: Any) -> Any:
    """Wait for the end of the operation that the page has moved on to, and return it."""
    page.wait_for_url("**/operations/*")
    return api.finished({"id": page.url.rpartition("/")[2], "kind": "the operation"})


def delete(seat: Seat, api: Any, address: str, *, takes_backup: bool) -> Any:
    page = seat.open(f"{address}?do=uninstall")
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Delete the data now").check()
    dialog.get_by_label("Take a backup first").set_checked(takes_backup)
    dialog.get_by_role("textbox").fill("cache")
    dialog.get_by_role("button", name="Uninstall and delete the data").click()
    return followed(page, api)


def test_a_service_is_backed_up_verified_deleted_and_restored(sit: Callable[..., Seat], api: Any) -> None:
    org = api.organization("backups")
    cluster = api.practice(org, "stage")
    assert api.finished(api.install(org, "object-store", "files", cluster))["state"] == "succeeded"
    seat = sit()
    page = seat.open(f"/o/{org}/catalogue/valkey/install?name=cache&plan=small")
    # The check of the cluster adds this button where the next one was.
    expect(page.get_by_role("button", name="Use a simulated store")).to_be_visible()
    seat.settle()
    assert seat.faults() == []  # a chunk that fails to load reloads the page, which would close the dialog
    page.get_by_role("button", name="Set backup storage").click()
    page.get_by_role("dialog").get_by_label("Store").select_option(label="files, on stage")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_role("link", name="the recovery key")).to_be_visible()
    assert len(api.call("GET", f"organizations/{org}/services/")["results"]) == 1
    page.get_by_role("button", name="Install", exact=True).click()
    service = followed(page, api)["subject"]["id"]
    address = f"/o/{org}/services/{service}"
    wait_for(lambda: api.call("GET", f"services/{service}/volume-backups/")["results"], "the first backup", 120)

    seat.open(f"{address}/backups")
    expect(page.get_by_text(area_text("services/backups", "backupTexts.simulated"))).to_be_visible()
    page.get_by_role("button", name="Test restore").click()
    expect(page.get_by_role("cell", name=VERIFIED)).to_be_visible()
    assert seat.violations("light") == []

    api.behave(cluster, fail="command")
    assert delete(seat, api, address, takes_backup=True)["error"]["code"] == "backup.not_taken"
    assert delete(seat, api, address, takes_backup=False)["result"]["data_deleted"]
    api.behave(cluster, fail=None)

    page.get_by_role("button", name="New").click()
    page.get_by_role("menuitem", name="From a backup").click()
    expect(page.get_by_role("row", name="cache")).to_contain_text(VERIFIED)
    assert seat.violations("dark") == []
    page.get_by_role("button", name="Restore cache").click()
    page.get_by_role("dialog").get_by_role("button", name="Restore").click()
    restored = followed(page, api)
    assert (restored["state"], restored["subject"]["name"]) == ("succeeded", "cache-restored")
    assert {"name": "restore", "state": "done"}.items() <= restored["steps"][2].items()

    seat.open(f"/o/{org}/settings/backup-storage").get_by_role("button", name="Show the key").click()
    key = api.call("POST", f"organizations/{org}/backup-storage/recovery-key/")["recovery_key"]
    expect(page.get_by_text(key)).to_be_visible()
    assert seat.faults() == []


def test_an_existing_database_gets_the_offer_and_is_restored_to_a_moment(sit: Callable[..., Seat], api: Any) -> None:
    org = api.organization("archives")
    cluster = api.practice(org, "stage")
    started = [api.install(org, "postgresql", "orders", cluster), api.install(org, "object-store", "files", cluster)]
    service, store = (api.finished(operation)["subject"]["id"] for operation in started)
    api.call("POST", f"organizations/{org}/backup-storage/", {"service": store})
    seat = sit()
    page = seat.open(f"/o/{org}/services/{service}/backups")
    page.get_by_role("button", name="Turn on backups").click()
    page.get_by_role("dialog").get_by_role("button", name="Turn on").click()
    wait_for(lambda: api.call("GET", f"services/{service}/volume-backups/")["results"], "the first backup", 120)
    page.get_by_role("button", name="Test restore").click()
    expect(page.get_by_role("cell", name=re.compile(r"Passed .*: [0-9\s]+ rows"))).to_be_visible()

    page.get_by_role("row").get_by_role("button", name="Restore").click()
    page.get_by_label("A point in time").check()
    assert seat.violations("light") == []
    page.get_by_role("dialog").get_by_role("button", name="Restore").click()
    restored = followed(page, api)
    assert restored["state"] == "succeeded", restored["error"]
    backups = f"services/{restored['subject']['id']}/volume-backups/"
    wait_for(lambda: api.call("GET", backups)["results"], "the first backup of the new service", 120)
    assert seat.faults() == []
