"""A publisher uploads an archive, corrects a field and the login, and publishes; others see the corrections."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import expect

from tests.catalog.archives import CHART, chart
from tests.support.browser import Seat, open_advanced
from tests.support.wording import area_text

pytestmark = pytest.mark.release("browser")

ACCESS = """\
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}-web"}
spec: {selector: {app: web}, ports: [{name: metrics, port: 9102}, {name: http, port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: "{{ .Release.Name }}-web"}
stringData: {admin-password: first-canary, backup-password: second-canary}
"""
WAIT = 30_000  # milliseconds; the portal responds slowly on a busy machine


def test_a_publishers_corrections_apply_when_others_install_and_connect(api: Any, sit: Callable[..., Seat]) -> None:
    maker, buyer = api.organization("window-maker"), api.organization("window-buyer")
    api.call("POST", "providers/", {"organization": maker, "slug": "window-maker", "name": "Windows"})
    cluster = api.practice(buyer, "try")
    seat = sit()
    page = seat.open("/p/window-maker/packages")
    archive = chart({"templates/access.yaml": ACCESS}, "window", CHART.replace("name: web", "name: window"))
    given = {"name": "window-1.0.0.tgz", "mimeType": "application/gzip", "buffer": archive}
    upload = page.get_by_role("region", name="Publish a chart")
    upload.get_by_label("Chart archive").set_input_files(given)
    upload.get_by_role("link", name="Review listing").click()
    connect = page.get_by_role("region", name="Connect page")
    expect(connect.get_by_text(area_text("providers", "originTexts.rules"))).to_have_count(2, timeout=WAIT)

    page.get_by_role("button", name="Change the field Password").click()
    page.get_by_role("menuitem", name="Change label and help").click()
    page.get_by_label("Label", exact=True).fill("Password of the shop")
    form = page.get_by_role("region", name="Install form")
    form.locator("summary", has_text="Size").click()
    form.get_by_label("Replicas", exact=True).fill("1")
    connect.get_by_role("button", name="Change the login").click()
    connect.get_by_label("User name").fill("keeper")
    connect.get_by_label("Password key").fill("backup-password")
    expect(connect.get_by_text(area_text("providers", "originTexts.publisher"))).to_be_visible(timeout=WAIT)
    assert seat.violations("light") == seat.violations("dark") == []
    page.get_by_role("button", name="Publish").click()
    page.get_by_role("dialog").get_by_role("button", name="Publish").click()
    expect(page.get_by_text(area_text("providers", "providerTexts.published", "window", "1.0.0")).first).to_be_visible(
        timeout=WAIT
    )
    api.call("POST", "catalog/packages/window/organizations/", {"organization": buyer})
    page = seat.open(f"/o/{buyer}/settings/repositories")
    page.get_by_role("button", name="Accept window-maker/window").click()
    page.get_by_role("dialog").get_by_role("button", name="Accept").click()
    expect(page.get_by_role("link", name="window-maker/window")).to_be_visible(timeout=WAIT)

    page = seat.open(f"/o/{buyer}/catalogue/window-maker%2Fwindow/install?cluster={cluster}")
    open_advanced(page)
    page.get_by_label("Password of the shop", exact=True).fill("a-secret-of-mine")
    page.locator("summary", has_text="Size").click()
    expect(page.get_by_label("Replicas", exact=True)).to_have_value("1")
    page.get_by_role("button", name="Install", exact=True).click()
    page.wait_for_url("**/operations/*")
    operation = page.url.rpartition("/")[2]
    done = api.finished({"id": operation, "kind": "install"})
    assert done["state"] == "succeeded", done["error"]
    page = seat.open(f"/o/{buyer}/services/{done['subject']['id']}/connect")
    credentials = page.get_by_role("region", name="Credentials")
    expect(credentials.get_by_text("keeper")).to_be_visible(timeout=WAIT)
    credentials.get_by_role("button", name="Show").click()
    expect(credentials.get_by_text("second-canary")).to_be_visible(timeout=WAIT)
    expect(page.get_by_text(area_text("services", "serviceTexts.foundAutomatically"))).to_have_count(0)
    assert seat.troubles == []
