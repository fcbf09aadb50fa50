"""JupyterLab in Chromium, opened with one click: no kubectl, and nobody types a token."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.support.browser import chromium, seat, sign_in
from tests.support.command_line import CommandLine
from tests.support.waiting import wait_for

SLOWLY = 240_000  # milliseconds; the first start of the page and of a kernel on a busy machine


def open_and_compute(aw: CommandLine, name: str) -> None:
    """Click Open on the service's page and run a multiplication in a new notebook."""
    service = aw.json("services", "show", name)
    found = aw.json("open", name)
    assert (found["title"], found["found"]) == ("JupyterLab", False)
    with chromium() as browser, seat(browser, aw.portal.address) as here:
        sign_in(here.open(f"/o/{service['organization']}/services/{service['id']}"))
        with here.page.expect_popup() as opened:
            here.page.get_by_role("link", name="Open", exact=True).click(timeout=SLOWLY)
        lab = opened.value
        lab.set_default_timeout(SLOWLY)
        lab.locator(".jp-LauncherCard", has_text="Python 3").first.click()
        lab.locator(".jp-Notebook-ExecutionIndicator[data-status='idle']").first.wait_for()
        lab.locator(".jp-Notebook .jp-Cell .cm-content").first.click()
        lab.keyboard.type("6*7", delay=50)
        expect(lab.locator(".jp-Notebook .jp-Cell .cm-content").first).to_have_text("6*7")
        # JupyterLab connects to a new kernel twice, and drops any cell that is run in between.
        wait_for(lambda: run_first(lab), "the cell has run", 200)
        expect(lab.locator(".jp-OutputArea-output").first).to_have_text("42")
        assert lab.url.startswith(found["url"].rsplit("/lab", 1)[0])
        assert "token" not in lab.url


def run_first(lab: Page) -> int:
    """Run the first cell and return the number of outputs a few seconds later."""
    lab.locator(".jp-Notebook .jp-Cell .cm-content").first.click()
    lab.get_by_role("button", name="Run this cell and advance").click()
    lab.wait_for_timeout(5000)
    return lab.locator(".jp-OutputArea-output").count()
