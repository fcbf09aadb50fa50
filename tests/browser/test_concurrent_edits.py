"""Two people edit the same thing: a form does not overwrite what was changed while it was open."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.catalog.archives import chart
from tests.support.browser import Seat
from tests.support.chart_repository import HttpRepository, served
from tests.support.portal import free_ports
from tests.support.wording import exported

WAIT = 60_000


@pytest.fixture(scope="module")
def org(api: Any) -> str:
    return str(api.organization("edits"))


@pytest.fixture
def repository() -> Iterator[HttpRepository]:
    with served(HttpRepository()) as running:
        running.publish(chart())
        yield running


def edit(page: Page, name: str) -> Locator:
    page.get_by_role("button", name=f"More for {name}").click()
    page.get_by_role("menuitem", name="Edit").click()
    return page.get_by_role("dialog")


def refusal(*fields: str) -> str:
    return exported("lib/save-form", "editTexts.changed", fields)


def test_a_channel_keeps_the_change_of_somebody_else(sit: Callable[..., Seat], api: Any, org: str) -> None:
    body = {"kind": "webhook", "name": "Pager", "settings": {"url": f"http://127.0.0.1:{free_ports()}/alerts"}}
    address = f"channels/{api.call('POST', f'organizations/{org}/channels/', body)['id']}/"
    page = sit(height=600).open(f"/o/{org}/alerts/channels")
    dialog = edit(page, "Pager")
    dialog.get_by_label("Name", exact=True).fill("On call")
    api.call("PATCH", address, {"severities": ["critical"]})
    dialog.get_by_role("button", name="Save").click()
    expect(dialog.get_by_role("alert")).to_contain_text(refusal("severities"), timeout=WAIT)
    expect(dialog.get_by_role("alert")).to_be_in_viewport(ratio=1)
    assert api.call("GET", address)["name"] == "Pager"

    page.reload()
    edit(page, "Pager").get_by_label("Name", exact=True).fill("On call")
    with page.expect_request(lambda request: request.method == "PATCH") as sent:
        dialog.get_by_role("button", name="Save").click()
    expect(dialog).to_have_count(0, timeout=WAIT)
    assert sent.value.headers["if-match"].startswith('W/"')
    saved = api.call("GET", address)
    assert (saved["name"], saved["severities"]) == ("On call", ["critical"])


def test_a_repository_does_too(sit: Callable[..., Seat], api: Any, org: str, repository: HttpRepository) -> None:
    added = api.call("POST", f"organizations/{org}/repositories/", {"url": repository.url, "name": "shelf"})
    address = f"repositories/{api.finished(added)['subject']['id']}/"
    page = sit().open(f"/o/{org}/repositories")
    dialog = edit(page, "shelf")
    api.call("PATCH", address, {"charts": ["web"]})
    dialog.get_by_role("button", name="Save").click()
    expect(dialog.get_by_role("alert")).to_contain_text(refusal("charts"), timeout=WAIT)

    page.reload()
    edit(page, "shelf").get_by_role("button", name="Save").click()
    expect(dialog).to_have_count(0, timeout=WAIT)
    assert api.call("GET", address)["charts"] == ["web"]
