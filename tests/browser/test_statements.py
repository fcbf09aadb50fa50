"""Prices, customers and statements, in the browser and on the command line."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from anywhere.launcher.paths import ROOT
from tests.support import forked
from tests.support.browser import Seat, seat, sign_in
from tests.support.command_line import CommandLine
from tests.support.portal import OF_THE_TEST_RUN, Portal, running_portal

pytestmark = pytest.mark.release("providers")

SET_UP = """
import os, django
from pathlib import Path
from anywhere.launcher.inside import environment_of
from anywhere.launcher.options import read_options
from anywhere.launcher.paths import ROOT, Home

os.environ.update(environment_of(read_options(), Home(Path(os.environ["ANYWHERE_HOME"]))))
django.setup()
"""
AS_REAL = "from anywhere.clusters.models import Cluster; Cluster.objects.update(is_practice=False)"
WITH_OUTAGE = """
from datetime import timedelta
from services.core.models import Service
from services.metering.actions.recording import record
from tests.support import factories

service = Service.objects.get(name="db")
start = service.created_at - timedelta(hours=1)
factories.grant(service, created_at=start, availability_targets={"*": 99.9})
for minutes, verdict in ((0, "healthy"), (10, "failed"), (42, "healthy"), (60, "suspended")):
    service.sightings.create(kind="health", reason=verdict, at=start + timedelta(minutes=minutes))
record(start)
"""


@pytest.fixture
def priced_portal() -> Iterator[Portal]:
    """Return a portal of its own, since a price cannot be taken back."""
    with running_portal() as started:
        yield started


def run_in(portal: Portal, code: str) -> None:
    environment = {name: value for name, value in os.environ.items() if name not in OF_THE_TEST_RUN}
    environment |= {"ANYWHERE_HOME": str(portal.home), "ANYWHERE_PORT": str(portal.port), "PYTHONPATH": "platform"}
    subprocess.run([sys.executable, "-c", SET_UP + code], cwd=ROOT, env=environment, check=True)


def assert_usable(user: Seat, screenshot: Path) -> None:
    for width, scheme in ((360, "dark"), (1280, "light")):
        user.page.set_viewport_size({"width": width, "height": 900})
        user.settle()
        violations = user.violations(scheme)
        user.page.screenshot(path=f"{screenshot}-{scheme}.png")
        assert (violations, user.overflow()) == ([], 0)


def test_prices_are_shown_and_both_sides_get_one_statement(
    priced_portal: Portal, browser: Browser, tmp_path: Path
) -> None:
    aw = CommandLine(priced_portal, tmp_path)
    aw.run("clusters", "add", "try", "--practice")
    aw.run("prices", "set", "postgresql", "--currency", "EUR", "--per-hour", "1", "--per-storage-month", "2")
    assert "2 EUR per GiB-month" in aw.run("catalog", "show", "postgresql")
    run_in(priced_portal, AS_REAL)
    with seat(browser, priced_portal.address) as user:
        sign_in(page := user.open("/"))
        user.open("/p/anywhere/installs")
        expect(page.get_by_role("heading", level=1)).to_have_text("Customers")
        assert_usable(user, tmp_path / "empty")

        install = ("install", "postgresql", "db", "--plan", "small", "--set", "persistence.size=10Gi")
        assert "750.00 EUR" in aw.run(*install, "--dry-run")
        assert "750.00 EUR" in forked.run((*install, "--wait"), aw.env, "", 240).stderr
        aw.run("prices", "set", "postgresql", "--currency", "EUR", "--per-hour", "1000")
        grown = forked.run(
            ("services", "change", "db", "--set", "persistence.size=20Gi", "--wait"), aw.env, "", 240
        ).stderr
        assert "770.00 EUR" in grown and "1,000 EUR per hour" in grown
        run_in(priced_portal, WITH_OUTAGE)
        assert "32 min" in aw.run("providers", "customers", "anywhere")
        assert "postgresql" in aw.run("statement", "anywhere")

        user.open(f"/o/home/services/{aw.json('services', 'show', 'db')['id']}/settings/plan")
        page.get_by_label("volume, in GiB").first.fill("30")
        page.get_by_role("button", name="Expand").first.click()
        page.get_by_role("dialog").get_by_text("790.00 EUR").wait_for()
        assert_usable(user, tmp_path / "expand")
        user.open("/o/home/catalogue/postgresql/install").get_by_text("1,000 EUR per hour").wait_for()
        assert_usable(user, tmp_path / "install")

        customers = user.open("/p/anywhere/customers").get_by_role("region", name="Customers")
        customers.get_by_text("missed by 1 service").wait_for()
        assert_usable(user, tmp_path / "customers")
        customers.get_by_role("link").click()
        page.get_by_role("region", name="Managed services").get_by_role("link", name="db").wait_for()
        assert_usable(user, tmp_path / "customer")
        downtime = page.locator("[data-l=Downtime]").inner_text()
        user.open("/o/home/usage").get_by_role("link", name="Statement from").click()
        assert page.locator("[data-l=Downtime]").inner_text() == downtime
        with page.expect_download() as download:
            page.get_by_role("link", name="Export as CSV").click()
        assert ",availability,postgresql,small," in download.value.path().read_text()
        user.open("/p/anywhere/customers/nobody")
        assert_usable(user, tmp_path / "missing")
        assert user.faults() == []
    aw.wait_for(lambda: "price.rising" in aw.run("alerts", "list", "--json"), 120, "the alert about the rise")
