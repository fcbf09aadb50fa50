"""JupyterLab in Chromium."""

from __future__ import annotations

from playwright.sync_api import Page

SLOWLY = 240_000  # milliseconds; the first start of the page and of a kernel on a busy machine


def run_first(lab: Page) -> int:
    """Run the first cell and return the number of outputs a few seconds later."""
    lab.locator(".jp-Notebook .jp-Cell .cm-content").first.click()
    lab.get_by_role("button", name="Run this cell and advance").click()
    lab.wait_for_timeout(5000)
    return lab.locator(".jp-OutputArea-output").count()
