"""Chromium for tests: pages that record their errors, and helpers to inspect a page."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, BrowserContext, Page, expect, sync_playwright

from anywhere.launcher.paths import ROOT
from tests.support.portal import EMAIL, PASSWORD

PATIENCE = 60_000  # milliseconds; a busy machine takes its time
expect.set_options(timeout=PATIENCE)  # in place of five seconds
FIXED_NETWORK = Path(__file__).with_name("fixed_network.py")
NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
FLAGS = (
    "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
    "--disable-component-update", "--disable-sync",
)  # fmt: skip
AXE = ROOT / "frontend" / "node_modules" / "axe-core" / "axe.min.js"
AXE_OPTIONS = {
    "resultTypes": ["violations"],
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "rules": {"label-content-name-mismatch": {"enabled": True}},
}
NOT_MOVING = """
() => document.getAnimations().every((a) => a.playState !== 'running' || a.effect.getTiming().iterations > 9)
"""
SHIFTS = """
window.shifts = []
new PerformanceObserver((list) => {
  for (const entry of list.getEntries()) {
    if (entry.hadRecentInput) continue
    const moved = entry.sources.map((s) => s.node && (s.node.outerHTML || s.node.textContent || '').slice(0, 120))
    window.shifts.push({ value: entry.value, moved })
  }
}).observe({ type: 'layout-shift', buffered: true })
"""


@contextmanager
def chromium(*flags: str) -> Iterator[Browser]:
    """Yield a running Chromium with a fresh profile and these extra flags; close it afterwards."""
    program = next(filter(None, map(shutil.which, NAMES)), None)
    assert program, "These tests need Chromium: run `make test`, which installs it or says how."
    with sync_playwright() as playwright:
        environment = {**os.environ, "ANYWHERE_TEST_BROWSER": program}
        browser = playwright.chromium.launch(executable_path=FIXED_NETWORK, args=[*FLAGS, *flags], env=environment)
        yield browser
        browser.close()


@dataclass
class Seat:
    """One user's open page; `troubles` collects console errors, console warnings and uncaught exceptions."""

    page: Page
    address: str
    troubles: list[str] = field(default_factory=list)

    def open(self, path: str) -> Page:
        """Open a path of the portal."""
        self.page.goto(self.address + path)
        return self.page

    def faults(self) -> list[str]:
        """Return the recorded errors except 4xx API responses, which a browser also logs."""
        return [trouble for trouble in self.troubles if "responded with a status of 4" not in trouble]

    def settle(self) -> None:
        """Wait until the page has its heading and has finished loading and animating."""
        # The address changes before the page does: until then, the former page would pass these checks.
        self.page.locator("main[aria-busy=true]").wait_for(state="detached")
        self.page.locator("h1").first.wait_for()
        self.page.wait_for_function("() => !document.querySelector('.loading, .skel')")
        self.page.wait_for_function(NOT_MOVING)

    def shift(self) -> tuple[float, list[Any]]:
        """Return the cumulative layout shift since the page was opened, and the individual shifts."""
        shifts = self.page.evaluate("window.shifts")
        return sum(each["value"] for each in shifts), shifts

    def overflow(self) -> int:
        """Return by how many pixels the page is wider than its window."""
        wider: int = self.page.evaluate("document.documentElement.scrollWidth - window.innerWidth")
        return wider

    def violations(self, scheme: str) -> list[str]:
        """Return what axe finds in the light or the dark scheme, as "rule: element (why)"."""
        self.page.emulate_media(color_scheme=scheme, reduced_motion="reduce")  # type: ignore[arg-type]
        self.page.wait_for_function(f"() => document.documentElement.dataset.mantineColorScheme === '{scheme}'")
        self.page.wait_for_function(NOT_MOVING)
        if not self.page.evaluate("typeof window.axe === 'object'"):
            self.page.evaluate(AXE.read_text())
        found = self.page.evaluate("(options) => window.axe.run(document, options)", AXE_OPTIONS)
        return [
            f"{violation['id']}: {node['html'][:160]} ({' '.join(node.get('failureSummary', '').split())[:200]})"
            for violation in found["violations"]
            for node in violation["nodes"]
        ]


@contextmanager
def seat(browser: Browser, address: str, *, state: Any = None, width: int = 1280, height: int = 900) -> Iterator[Seat]:
    """Yield a page in a new browser context; with a storage state it is signed in."""
    context: BrowserContext = browser.new_context(
        viewport={"width": width, "height": height},
        storage_state=state,
        reduced_motion="reduce",  # spinning icons would be drawn sixty times a second by the processor
    )
    context.add_init_script(SHIFTS)
    context.set_default_timeout(PATIENCE)
    taken = Seat(context.new_page(), address)
    taken.page.on("console", lambda m: taken.troubles.append(m.text) if m.type in ("error", "warning") else None)
    taken.page.on("pageerror", lambda error: taken.troubles.append(str(error)))
    try:
        yield taken
    finally:
        print(*taken.troubles, sep="\n")
        context.close()


def sign_in(page: Page) -> None:
    """Fill in and submit the sign-in form."""
    page.get_by_label("Email").fill(EMAIL)
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Sign in").click()
    page.get_by_role("heading", name="Sign in").wait_for(state="detached")


def open_advanced(page: Page) -> None:
    """Open the Advanced settings of the install form, unless they have opened by themselves."""
    fold = page.locator("details.advanced")
    if fold.get_attribute("open") is None:
        fold.locator("> summary").click()


def open_tab(page: Page, tab: str, section: str = "") -> None:
    """Open a tab of the service whose page is shown, and a section of its Settings."""
    page.get_by_role("navigation", name="Service", exact=True).get_by_role("link", name=tab, exact=True).click()
    if section:
        page.get_by_role("navigation", name="Service settings").get_by_role("link", name=section).click()
